package io.quorumlock.spring.leader;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.method.DeclaredNames;
import org.slf4j.Logger;

/** Warns of role settings that have no effect. */
public record RoleCheck(Function<String, RoleSettings> settings, Set<String> configured, Duration phaseTimeout) {

	private static final Logger logger = Loggers.get(RoleCheck.class);

	/** Warns of settings that do not fit the roles. */
	void check(Collection<String> roles) {
		warnOfUnknown(new TreeSet<>(roles));
		roles.stream()
			.max(Comparator.comparing((role) -> this.settings.apply(role).drainTimeout()))
			.ifPresent(this::warnOfLongDrain);
	}

	private void warnOfUnknown(Set<String> roles) {
		DeclaredNames names = new DeclaredNames(this.configured);
		roles.forEach(names::add);
		names.unused()
			.forEach((role, fitting) -> logger.atWarn()
				.addKeyValue("role", role)
				.log("lock.leader.roles.{} is configured, but {}. Known roles: {}. Use one of them, and put a "
						+ "name that contains dots into square brackets", role,
						fitting.isEmpty() ? "no @LeaderOnly has that role"
								: "it fits several roles, so it has no effect",
						roles));
	}

	// The drain timeout must be shorter than the shutdown phase, because the election
	// still has to release the leases afterwards
	private void warnOfLongDrain(String role) {
		Duration drainTimeout = this.settings.apply(role).drainTimeout();
		if (drainTimeout.compareTo(this.phaseTimeout) >= 0) {
			logger.atWarn()
				.addKeyValue("role", role)
				.log("On shutdown, work of the leader of role '{}' may take lock.leader.drain-timeout = {} ms, but "
						+ "the application waits only for spring.lifecycle.timeout-per-shutdown-phase = {} ms: "
						+ "lower the first or raise the second. If the role has a drain-timeout of its own under "
						+ "lock.leader.roles, lower that one", role, drainTimeout.toMillis(),
						this.phaseTimeout.toMillis());
		}
	}

}
