package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

import io.quorumlock.LockOrderPolicy;
import io.quorumlock.LockPolicyException;
import org.jspecify.annotations.Nullable;

/**
 * Limits which locks an application may take, and for how long. The policy does not apply
 * to roles.
 *
 * @param maxLeaseTime the longest lease time, or {@code null} for no limit
 * @param maxWaitTime the longest wait time, or {@code null} for no limit
 * @param names the patterns of the allowed lock names. An empty list allows all names
 * @param declared tests whether a lock name is declared, or is {@code null} to allow
 * undeclared names. Any thread may call it
 * @param order what happens to a call that takes locks in an order that can deadlock
 */
public record LockPolicy(@Nullable Duration maxLeaseTime, @Nullable Duration maxWaitTime, List<NamePattern> names,
		@Nullable Predicate<String> declared, LockOrderPolicy order) {

	/** The policy that allows every lock, and only warns about their order. */
	public static final LockPolicy NONE = new LockPolicy(null, null, List.of(), null);

	/** Creates a policy with a copy of the patterns. */
	public LockPolicy {
		names = List.copyOf(names);
	}

	/** Creates a policy that only warns about the order of locks. */
	public LockPolicy(@Nullable Duration maxLeaseTime, @Nullable Duration maxWaitTime, List<NamePattern> names,
			@Nullable Predicate<String> declared) {
		this(maxLeaseTime, maxWaitTime, names, declared, LockOrderPolicy.WARN);
	}

	/** Returns a copy of this policy that treats the order of locks differently. */
	public LockPolicy withOrder(LockOrderPolicy other) {
		return new LockPolicy(this.maxLeaseTime, this.maxWaitTime, this.names, this.declared, other);
	}

	/**
	 * Checks that a lock name is allowed.
	 * @throws LockPolicyException if there are patterns and none of them matches
	 */
	public void requireName(String name) {
		if (!this.names.isEmpty() && this.names.stream().noneMatch((pattern) -> pattern.matches(name))) {
			throw new LockPolicyException("Lock '" + name + "' is not allowed by lock.policy.names = " + this.names,
					"Use one of these names, or add '" + name + "' to lock.policy.names");
		}
	}

	/**
	 * Checks that a lock name is declared, unless undeclared names are allowed.
	 * @throws LockPolicyException if the name is refused
	 */
	public void requireDeclared(String name) {
		if (this.declared != null && !this.declared.test(name)) {
			throw new LockPolicyException(
					"Lock '" + name + "' is not declared, and lock.policy.refuse-undeclared refuses it",
					"Use the name of a @DistributedLock, or configure its times under lock.locks." + name);
		}
	}

	/**
	 * Checks that a lease time is within the limit.
	 * @param leaseTime how long a grant lasts unless it is renewed
	 * @throws LockPolicyException if the lease time is too long
	 */
	public void requireLeaseTime(Duration leaseTime) {
		requireAtMost("lease-time", leaseTime, this.maxLeaseTime);
	}

	/**
	 * Checks that a wait time is within the limit.
	 * @throws LockPolicyException if the wait time is too long
	 */
	public void requireWaitTime(Duration waitTime) {
		requireAtMost("wait-time", waitTime, this.maxWaitTime);
	}

	/**
	 * Checks the name and the times of a request.
	 * @throws LockPolicyException if the request is refused
	 */
	public void require(String name, Duration leaseTime, Duration waitTime) {
		requireName(name);
		requireDeclared(name);
		requireLeaseTime(leaseTime);
		requireWaitTime(waitTime);
	}

	private static void requireAtMost(String what, Duration value, @Nullable Duration longest) {
		if (longest != null && value.compareTo(longest) > 0) {
			String property = "lock.policy.max-" + what;
			throw new LockPolicyException(
					"A " + what.replace('-', ' ') + " of " + value + " is longer than " + property + " = " + longest,
					"Lower it, or raise " + property);
		}
	}

}
