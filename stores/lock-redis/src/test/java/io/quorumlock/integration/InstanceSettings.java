package io.quorumlock.integration;

import java.time.Duration;
import java.util.List;

import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testing.Roles;
import io.quorumlock.testkit.TestTimeouts;

/**
 * What an instance is started with, in this JVM or as the arguments of another. Unless a
 * test shortens them, its leases and timeouts do not end while the test runs.
 *
 * @param id the public id
 * @param leaseTime the lease time
 * @param nodeTimeout how long to wait for a node
 * @param uris the nodes
 */
record InstanceSettings(String id, Duration leaseTime, Duration nodeTimeout, List<String> uris) {

	static final String NAMESPACE = "it";

	/** A lease time that a real-time test can wait for. */
	static final Duration SHORT_LEASE_TIME = Duration.ofMillis(1900);

	/** A node timeout that a test can wait for. A healthy node may run into it, too. */
	static final Duration SHORT_TIMEOUT = Duration.ofMillis(300);

	static final ClockDrift DRIFT = PatientSettings.DRIFT;

	static final RetrySettings RETRY = new RetrySettings(Duration.ofMillis(2), 2, 0.5, Duration.ofMillis(50));

	private static final Duration ELECTION_RETRY = Duration.ofMillis(200);

	static InstanceSettings of(String id, List<String> uris) {
		return new InstanceSettings(id, TestTimeouts.LEASE_TIME, TestTimeouts.NODE_TIMEOUT, uris);
	}

	/** Also shortens the node timeout, which has to fit into a lease six times. */
	InstanceSettings withShortLease() {
		return new InstanceSettings(this.id, SHORT_LEASE_TIME, SHORT_TIMEOUT, this.uris);
	}

	InstanceSettings withShortTimeout() {
		return new InstanceSettings(this.id, this.leaseTime, SHORT_TIMEOUT, this.uris);
	}

	QuorumSettings quorum() {
		// The timeout does not adapt, because a busy machine stalls for longer than its
		// nodes have ever taken
		return new QuorumSettings(NAMESPACE, this.id, QuorumSettings.majority(this.uris.size()), this.leaseTime,
				TestTimeouts.LIMIT, null, this.nodeTimeout, this.nodeTimeout, DRIFT, RETRY, this.leaseTime);
	}

	RoleSettings election() {
		RoleSettings settings = RoleSettings.defaults();
		settings = Roles.withLease(settings, null, ELECTION_RETRY);
		return Roles.withDrain(settings, TestTimeouts.LIMIT, false, ELECTION_RETRY);
	}

	List<String> toArguments() {
		return List.of(this.id, Long.toString(this.leaseTime.toMillis()), Long.toString(this.nodeTimeout.toMillis()),
				String.join(",", this.uris));
	}

	static InstanceSettings fromArguments(String[] arguments) {
		return new InstanceSettings(arguments[0], Duration.ofMillis(Long.parseLong(arguments[1])),
				Duration.ofMillis(Long.parseLong(arguments[2])), List.of(arguments[3].split(",", -1)));
	}

}
