package io.quorumlock.jdbc.fence;

/**
 * Lets PostgreSQL itself limit how long a statement of the {@link Fence} waits. The
 * driver would enforce a query timeout with a cancel request on another connection, which
 * a pooler may lose. {@link FenceWaitModeSelector} decides where this class is used.
 * <p>
 * A query ahead of the statement lowers {@code lock_timeout} for the transaction, and a
 * query behind it restores the application's value. All three share a round trip. If the
 * statement fails, the rollback that has to follow restores the value. PostgreSQL applies
 * that limit to each lock alone, so {@code statement_timeout} is lowered in the same way.
 * It ends a statement that waits for one transaction after the other, a second later.
 */
final class PostgresTimeouts {

	private static final String LOCK = "lock_timeout";

	private static final String STATEMENT = "statement_timeout";

	/** The prefix of the settings that keep the application's values meanwhile. */
	private static final String FORMER = "quorum_lock.";

	private static final String RESTORE = query(restore(LOCK), restore(STATEMENT));

	private PostgresTimeouts() {
	}

	/**
	 * Surrounds a statement, whose result then comes after one other result.
	 * @param autoCommit whether the transaction ends with the statement, which restores
	 * the values too
	 */
	static String around(String sql, int seconds, boolean autoCommit) {
		return query(lower(LOCK, seconds), lower(STATEMENT, seconds + 1)) + "; " + sql
				+ (autoCommit ? "" : "; " + RESTORE);
	}

	/** Keeps a value that is lower already. A value of 0 means no limit. */
	private static String lower(String setting, int seconds) {
		String present = "current_setting('" + setting + "')";
		String limit = "'" + seconds + "s'";
		return set(setting, "case when cast(nullif(" + set(FORMER + setting, present) + ", '0') as interval) < " + limit
				+ " then " + present + " else " + limit + " end");
	}

	private static String restore(String setting) {
		return set(setting, "current_setting('" + FORMER + setting + "')");
	}

	private static String set(String setting, String value) {
		return "set_config('" + setting + "', " + value + ", true)";
	}

	/** Returns no text, because the driver spends a round trip on an unknown size. */
	private static String query(String first, String second) {
		return "select 1 where " + first + " is null or " + second + " is null";
	}

}
