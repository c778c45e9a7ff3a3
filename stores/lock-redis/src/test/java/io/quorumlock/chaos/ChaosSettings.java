package io.quorumlock.chaos;

import java.time.Duration;
import java.util.List;

import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testing.Roles;

/**
 * What clients and nemesis agree on: leases so short that faults outlast them.
 */
final class ChaosSettings {

	static final List<String> NAMES = List.of("orders", "stock", "billing");

	/** The role that all clients campaign for. */
	static final String ROLE = "leader";

	static final int CLIENTS = 3;

	/** The client that has a network of its own, if the operating system permits. */
	static final int CUT_OFF_CLIENT = 0;

	static final int WORKERS = 4;

	static final Duration LEASE_TIME = Duration.ofSeconds(1);

	static final Duration NODE_TIMEOUT = Duration.ofMillis(50);

	/** As long as the lease time. */
	static final Duration RESTART_GUARD = LEASE_TIME;

	private ChaosSettings() {
	}

	static QuorumSettings quorum(String client, int nodes) {
		return new QuorumSettings("chaos", client, QuorumSettings.majority(nodes), LEASE_TIME, Duration.ofSeconds(2),
				null, NODE_TIMEOUT, new ClockDrift(0.01, Duration.ofMillis(2)),
				new RetrySettings(Duration.ofMillis(5), 2, 0.5, Duration.ofMillis(100)), RESTART_GUARD);
	}

	static RoleSettings role() {
		RoleSettings settings = RoleSettings.defaults();
		settings = Roles.withLease(settings, null, Duration.ofMillis(200));
		return Roles.withDrain(settings, LEASE_TIME, false, Duration.ofMillis(100));
	}

	static RedisNodeSettings node() {
		RedisNodeSettings defaults = RedisNodeSettings.defaults();
		return new RedisNodeSettings(defaults.maxClockSkew(), false, 0, 1, Duration.ofMillis(500), NODE_TIMEOUT,
				Duration.ofSeconds(1), Duration.ofMillis(20), Duration.ofMillis(500));
	}

}
