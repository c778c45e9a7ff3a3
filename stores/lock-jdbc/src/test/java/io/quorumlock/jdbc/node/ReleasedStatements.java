package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The statements with which the released versions use the row of the node on PostgreSQL.
 * The changes are copied from the releases. The queries keep only the columns that decide
 * whether an incarnation goes on.
 */
enum ReleasedStatements {

	VERSION_0_2(
			"select n.started_at is not null from (select 1 as present) p left join lock_node n on "
					+ ReleasedStatements.IS_PRESENT,
			"delete from lock_node where not (server = pg_postmaster_start_time() and written_by = xmin)"),

	VERSION_0_3(
			"select n.server = pg_postmaster_start_time() and n.written_by::text = n.xmin::text "
					+ "from (select 1 as present) p left join lock_node n on n.id = 1",
			"delete from lock_node where started_at = (select started_at from lock_node where id = 1)"),

	VERSION_0_4(
			"select n.server = pg_postmaster_start_time() and (n.written_by::text::int8 # n.xmin::text::int8) "
					+ "in (0, 1073741824, 2147483648) from (select 1 as present) p left join lock_node n on n.id = 1",
			"delete from lock_node where started_at = (select started_at from lock_node where id = 1)");

	private static final String IS_PRESENT = "n.server = pg_postmaster_start_time() and n.written_by = n.xmin";

	private final String remembers;

	private final String endIncarnation;

	ReleasedStatements(String remembers, String endIncarnation) {
		this.remembers = remembers;
		this.endIncarnation = endIncarnation;
	}

	/** Begins an incarnation if the row looks like a copy, and returns whether it has. */
	boolean beginsIncarnation(Connection connection, long nowMicros, long guardMillis) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(this.remembers);
				ResultSet row = statement.executeQuery()) {
			if (row.next() && row.getBoolean(1)) {
				return false;
			}
		}
		update(connection, this.endIncarnation);
		return update(connection,
				"insert into lock_node (id, started_at, votes_from, longest_lease, server, written_by) values "
						+ "(1, ?, ?, ? + 0 * (select longest_lease from lock_usage where longest_lease = ?), "
						+ "pg_postmaster_start_time(), pg_current_xact_id()::xid) on conflict do nothing",
				nowMicros, nowMicros + guardMillis * 1000, guardMillis, guardMillis);
	}

	/** Evaluates the condition under which 0.2 and 0.3 grant, open and renew. */
	static boolean findIncarnation(Connection connection) throws SQLException {
		try (PreparedStatement statement = connection
			.prepareStatement("select n.started_at from lock_node n where " + IS_PRESENT);
				ResultSet row = statement.executeQuery()) {
			return row.next();
		}
	}

	/**
	 * Doubles the guard as 0.2 and 0.3 do, if the row is still as they have read it.
	 */
	static boolean doubleGuard(Connection connection, long startedAt, long votesFrom, long guardMillis)
			throws SQLException {
		return update(connection,
				"update lock_node set votes_from = ?, longest_lease = ?, written_by = pg_current_xact_id()::xid"
						+ " where started_at = ? and votes_from = ? and longest_lease = ?",
				votesFrom, 2 * guardMillis, startedAt, votesFrom, guardMillis);
	}

	/** Flags an unflagged node as version 0.4 does. */
	static void flagAsVersion04(Connection connection, boolean hasEndedEarly) throws SQLException {
		update(connection,
				"update lock_node set votes_from = votes_from + 1, "
						+ "written_by = (pg_current_xact_id()::xid::text::int8 # ?)::text::xid where id = 1",
				hasEndedEarly ? 1L << 31 : 1L << 30);
	}

	/** Evaluates the condition under which version 0.4 gets no good list. */
	static boolean hasStrangersToVersion04(Connection connection) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement("select 1 from lock_session s, lock_node n "
				+ "where n.id = 1 and s.id <> '' and s.id not like '@%' and s.id not like 'r.%' and s.incarnation = "
				+ "n.started_at and s.expires_at > extract(epoch from clock_timestamp()) * 1000");
				ResultSet row = statement.executeQuery()) {
			return row.next();
		}
	}

	private static boolean update(Connection connection, String sql, long... values) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			for (int i = 0; i < values.length; i++) {
				statement.setLong(i + 1, values[i]);
			}
			return statement.executeUpdate() > 0;
		}
	}

}
