package io.quorumlock.testing;

import java.time.Duration;

import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.testkit.TestTimeouts;

/**
 * Settings for an engine on real threads or servers, in a test that is not about time.
 */
public final class PatientSettings {

	/** The default drift of clocks. */
	public static final ClockDrift DRIFT = new ClockDrift(0.01, Duration.ofMillis(2));

	private PatientSettings() {
	}

	/**
	 * Returns settings whose lease time, wait time and node timeout no test reaches.
	 * @param namespace the namespace
	 * @param instance the public id of the instance
	 * @param quorum how many nodes must grant
	 * @return the settings
	 */
	public static QuorumSettings of(String namespace, String instance, int quorum) {
		return new QuorumSettings(namespace, instance, quorum, TestTimeouts.LEASE_TIME, TestTimeouts.LIMIT, null,
				TestTimeouts.NODE_TIMEOUT, DRIFT, RetrySettings.DEFAULTS);
	}

}
