package io.quorumlock.testkit;

import java.time.Duration;
import java.util.Map;

/**
 * The times that tests use where time is not their subject. They are so long that a slow
 * or briefly stopped machine does not reach them.
 */
public final class TestTimeouts {

	/**
	 * The one limit against hanging: how long a test, or a wait within it, may take.
	 * While you look for a fault, {@code -Dtest-timeout=20} shortens it to that many
	 * seconds.
	 */
	public static final Duration LIMIT = Duration.ofSeconds(Long.getLong("test-timeout", 300));

	/** {@link #LIMIT} for methods that take milliseconds. */
	public static final int MILLIS = Math.toIntExact(LIMIT.toMillis());

	/** A node timeout that a server which answers at all does not run into. */
	public static final Duration NODE_TIMEOUT = Duration.ofMinutes(5);

	/** A lease time that neither ends nor needs a renewal while a test runs. */
	public static final Duration LEASE_TIME = Duration.ofHours(1);

	private TestTimeouts() {
	}

	/**
	 * Returns the properties that give a Spring application these times.
	 * @return the values by the names of the properties
	 */
	public static Map<String, String> propertyMap() {
		return Map.of("lock.node-timeout", NODE_TIMEOUT.toSeconds() + "s", "lock.lease-time",
				LEASE_TIME.toSeconds() + "s", "lock.wait-time", LIMIT.toSeconds() + "s");
	}

	/**
	 * Returns the same properties as pairs.
	 * @return the properties, each as {@code name=value}
	 */
	public static String[] properties() {
		return propertyMap().entrySet()
			.stream()
			.map((each) -> each.getKey() + "=" + each.getValue())
			.toArray(String[]::new);
	}

}
