package io.quorumlock.spring.autoconfigure.properties;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.quorumlock.LockOrderPolicy;
import io.quorumlock.LockPolicyException;
import io.quorumlock.quorum.engine.LockPolicy;
import io.quorumlock.quorum.engine.NamePattern;
import io.quorumlock.spring.lock.advice.LockMode;
import io.quorumlock.spring.method.DeclaredNames;
import io.quorumlock.validation.Require;
import org.jspecify.annotations.Nullable;

import org.springframework.util.PatternMatchUtils;

import static io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException.checkProperty;

/**
 * Converts the {@code lock.policy} properties to a policy, and refuses other properties
 * that violate that policy.
 */
public record PolicySettings(LockProperties properties) {

	private static final String PREFIX = "lock.policy.";

	public LockPolicy policy(Predicate<String> declared) {
		LockProperties.Policy policy = this.properties.policy();
		Duration maxLeaseTime = policy.maxLeaseTime();
		if (maxLeaseTime != null) {
			checkProperty(PREFIX, () -> Require.positive("maxLeaseTime", maxLeaseTime));
			leaseTimes(maxLeaseTime);
		}
		Duration maxWaitTime = policy.maxWaitTime();
		if (maxWaitTime != null) {
			checkProperty(PREFIX, () -> Require.notNegative("maxWaitTime", maxWaitTime));
			waitTimes(maxWaitTime);
		}
		LockPolicy result = new LockPolicy(maxLeaseTime, maxWaitTime, names(policy.names()),
				policy.refuseUndeclared() ? declared : null, order());
		this.properties.locks().keySet().forEach((name) -> requireName(name, result));
		return result;
	}

	/** In observe mode, an order is at most reported, because no call may fail there. */
	private LockOrderPolicy order() {
		LockOrderPolicy order = this.properties.policy().order();
		return (order == LockOrderPolicy.REFUSE && this.properties.mode() == LockMode.OBSERVE) ? LockOrderPolicy.WARN
				: order;
	}

	private void leaseTimes(Duration longest) {
		LockProperties.Leader leader = this.properties.leader();
		requireAtMost("lock.lease-time", this.properties.leaseTime(), "max-lease-time", longest);
		requireAtMost("lock.leader.lease-time", leader.leaseTime(), "max-lease-time", longest);
		leader.roles()
			.forEach((role, own) -> requireAtMost("lock.leader.roles." + role + ".lease-time", own.leaseTime(),
					"max-lease-time", longest));
		this.properties.locks()
			.forEach((name, own) -> requireAtMost("lock.locks." + name + ".lease-time", own.leaseTime(),
					"max-lease-time", longest));
	}

	private void waitTimes(Duration longest) {
		requireAtMost("lock.wait-time", this.properties.waitTime(), "max-wait-time", longest);
		this.properties.locks()
			.forEach((name, own) -> requireAtMost("lock.locks." + name + ".wait-time", own.waitTime(), "max-wait-time",
					longest));
	}

	private static void requireAtMost(String property, @Nullable Duration value, String bound, Duration longest) {
		if (value != null && value.compareTo(longest) > 0) {
			String text = Require.text(longest);
			throw new InvalidLockPropertyException(property, Require.text(value),
					"'" + PREFIX + bound + "' allows " + text + " at most",
					"Set it to at most " + text + ", or raise '" + PREFIX + bound + "'");
		}
	}

	private static List<NamePattern> names(List<String> texts) {
		List<NamePattern> patterns = new ArrayList<>();
		for (String text : texts) {
			try {
				patterns.add(new NamePattern(text));
			}
			catch (IllegalArgumentException ex) {
				throw new InvalidLockPropertyException(PREFIX + "names[" + patterns.size() + "]", text,
						"no lock name can match it", text.isBlank() ? "Remove the comma that has no name behind it"
								: "Write a name such as 'orders', or 'report-*' for all names with that prefix");
			}
		}
		return patterns;
	}

	private static void requireName(String name, LockPolicy policy) {
		if (policy.names()
			.stream()
			.map((each) -> DeclaredNames.uniform(each.text()))
			.anyMatch((text) -> PatternMatchUtils.simpleMatch(text, name))) {
			// The key may come from an environment variable, which loses the exact
			// spelling of the name.
			return;
		}
		try {
			policy.requireName(name);
		}
		catch (LockPolicyException ex) {
			throw new InvalidLockPropertyException(PREFIX + "names", policy.names(),
					"'lock.locks." + name + "' has a name that it does not allow",
					"Add '" + name + "' to it, or remove 'lock.locks." + name + "'");
		}
	}

}
