package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.List;

import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.TestTimeouts;

/**
 * Settings for Redis nodes whose leases and timeouts do not end while a test runs.
 */
public final class PatientNodes {

	/** How long a connection may leave a request unanswered before it is closed. */
	static final Duration SILENCE = TestTimeouts.NODE_TIMEOUT.multipliedBy(2);

	/** How long a new connection may take until it can be used. */
	static final Duration HANDSHAKE = TestTimeouts.NODE_TIMEOUT.multipliedBy(4);

	private PatientNodes() {
	}

	/** Returns the settings of a node, which also connects again without a long pause. */
	public static RedisNodeSettings settings() {
		return new RedisNodeSettings(RedisNodeSettings.defaults().maxClockSkew(), false, 0, 1, HANDSHAKE,
				TestTimeouts.NODE_TIMEOUT, SILENCE, Duration.ofMillis(10), Duration.ofMillis(100));
	}

	/** Returns a builder for a lock manager on the given servers. */
	static RedisLocks.Builder locks(String instance, List<String> uris) {
		return RedisLocks.builder()
			.nodes(uris.toArray(String[]::new))
			.nodeSettings(settings())
			.settings(PatientSettings.of("shop", instance, QuorumSettings.majority(uris.size())));
	}

}
