package io.quorumlock.jdbc.store;

import java.util.ArrayList;
import java.util.List;

/**
 * Lets PostgreSQL itself limit how long a statement of the {@link Fence} waits for a
 * lock. A query timeout is not enough, because the driver enforces it with a cancel
 * request on another connection, which a pooler may lose.
 * <p>
 * One statement ahead of the fence's statement lowers {@code lock_timeout} for the
 * transaction, and one behind it restores the application's value. All three share a
 * round trip. If the fence's statement fails, the rollback that has to follow restores
 * the value.
 */
final class PostgresLockTimeout {

	/**
	 * Keeps the application's value in a setting of our own. Both queries return a
	 * boolean, because the driver spends a further round trip on results of unknown size.
	 */
	private static final String LOWER = "select set_config('lock_timeout', case when "
			+ "cast(set_config('quorum_lock.former_timeout', current_setting('lock_timeout'), true) as interval) "
			+ "between interval '1 ms' and cast(cast(? as text) as interval) "
			+ "then current_setting('lock_timeout') else ? end, true) is null; ";

	private static final String RESTORE = "; select set_config('lock_timeout', "
			+ "current_setting('quorum_lock.former_timeout'), true) is null";

	private PostgresLockTimeout() {
	}

	/** Surrounds a statement. Its result then comes after one other result. */
	static String around(String sql) {
		return LOWER + sql + RESTORE;
	}

	/** Returns the parameters of a surrounded statement. */
	static List<Object> values(int seconds, List<Object> ofStatement) {
		String limit = seconds + "s";
		List<Object> all = new ArrayList<>(List.of(limit, limit));
		all.addAll(ofStatement);
		return all;
	}

}
