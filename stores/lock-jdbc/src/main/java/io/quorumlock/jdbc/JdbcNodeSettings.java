package io.quorumlock.jdbc;

import java.time.Duration;
import java.util.regex.Pattern;

import io.quorumlock.time.DefaultTimes;

/**
 * The settings with which a node uses its database.
 *
 * @param tablePrefix what the names of the tables begin with; may name a schema, as in
 * {@code infrastructure.lock_}
 * @param createTables whether to create the tables if they are missing
 * @param maxClockSkew how far a proposed token may lie ahead of the database's clock
 * @param fenceRetention how long the highest token of a released name is kept; at least
 * twice the clock skew
 * @param silence the answer timeout, which is how long the database may take to answer
 * before the connection is closed
 * @param rollCall whether the instance takes part in the roll call, which ends a
 * quarantine early. Only direct connections to PostgreSQL can take part
 */
public record JdbcNodeSettings(String tablePrefix, boolean createTables, Duration maxClockSkew, Duration fenceRetention,
		Duration silence, boolean rollCall) {

	private static final Pattern PREFIX = Pattern.compile("([A-Za-z0-9_]+\\.)?[A-Za-z0-9_]*");

	/**
	 * Checks the settings.
	 * @throws IllegalArgumentException if a setting is out of its bounds
	 */
	public JdbcNodeSettings {
		if (!PREFIX.matcher(tablePrefix).matches()) {
			throw new IllegalArgumentException("The table prefix must be letters, digits and underscores, and may "
					+ "begin with a schema and a dot, but was '" + tablePrefix + "'");
		}
		if (maxClockSkew.isNegative() || fenceRetention.compareTo(maxClockSkew.multipliedBy(2)) < 0) {
			throw new IllegalArgumentException("'fenceRetention' must be at least twice 'maxClockSkew'");
		}
		if (silence.toMillis() < 1) {
			throw new IllegalArgumentException("'silence' must be at least a millisecond");
		}
	}

	/**
	 * Creates settings with the roll call switched on.
	 * @param tablePrefix what the names of the tables begin with
	 * @param createTables whether to create the tables if they are missing
	 * @param maxClockSkew how far a proposed token may lie ahead of the database's clock
	 * @param fenceRetention how long the highest token of a released name is kept
	 * @param silence the answer timeout, which is how long the database may take to
	 * answer
	 */
	public JdbcNodeSettings(String tablePrefix, boolean createTables, Duration maxClockSkew, Duration fenceRetention,
			Duration silence) {
		this(tablePrefix, createTables, maxClockSkew, fenceRetention, silence, true);
	}

	/**
	 * Returns the default settings. The tables begin with {@code lock_} and are created
	 * if they are missing. The clock skew is one hour, and the retention of the highest
	 * tokens is two hours.
	 * @return the settings
	 */
	public static JdbcNodeSettings defaults() {
		return new JdbcNodeSettings("lock_", true, DefaultTimes.MAX_CLOCK_SKEW, DefaultTimes.FENCE_RETENTION,
				Duration.ofSeconds(10));
	}

	/**
	 * Returns a copy of these settings with other tables.
	 * @param tablePrefix what their names begin with
	 * @param createTables whether to create them if they are missing
	 * @return the settings
	 */
	public JdbcNodeSettings withTables(String tablePrefix, boolean createTables) {
		return new JdbcNodeSettings(tablePrefix, createTables, this.maxClockSkew, this.fenceRetention, this.silence,
				this.rollCall);
	}

	/**
	 * Returns a copy of these settings with other limits for fencing tokens.
	 * @param maxClockSkew how far a proposed token may lie ahead of the database's clock
	 * @param fenceRetention how long the highest token of a released name is kept
	 * @return the settings
	 */
	public JdbcNodeSettings withFences(Duration maxClockSkew, Duration fenceRetention) {
		return new JdbcNodeSettings(this.tablePrefix, this.createTables, maxClockSkew, fenceRetention, this.silence,
				this.rollCall);
	}

	/**
	 * Returns the same settings with another answer timeout.
	 * @param silence the answer timeout, which is how long the database may take to
	 * answer before the connection is closed. It should not be shorter than the store
	 * timeout
	 * @return the settings
	 */
	public JdbcNodeSettings withSilence(Duration silence) {
		return new JdbcNodeSettings(this.tablePrefix, this.createTables, this.maxClockSkew, this.fenceRetention,
				silence, this.rollCall);
	}

	/**
	 * Returns the same settings with the roll call switched on or off. One instance
	 * without it makes all instances wait for the whole quarantine.
	 * @param rollCall whether the instance takes part in the roll call
	 * @return the settings
	 */
	public JdbcNodeSettings withRollCall(boolean rollCall) {
		return new JdbcNodeSettings(this.tablePrefix, this.createTables, this.maxClockSkew, this.fenceRetention,
				this.silence, rollCall);
	}

}
