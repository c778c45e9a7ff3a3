package io.quorumlock.jdbc.store;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The SQL of {@link SqlLeaseTables}, in one dialect. The column {@code fence} of
 * {@code lock_name} is the name's highest token.
 */
final class LeaseStatements {

	private static final String ONE_ROW = " from (select 1 as present) p ";

	private static final String ADD_NAME = "insert into lock_name (name, fence, fence_kept_until, queue_kept_until, "
			+ "kept_until, version) ";

	/**
	 * How old the highest token of a free name must be before its row is removed. A token
	 * is a time in microseconds.
	 */
	private static final long UNUSED_MICROS = TimeUnit.MINUTES.toMicros(1);

	private static final String RAISE_FLOOR_UNDER_FLAG = "update lock_node n set votes_from = ? + "
			+ ProtocolFlagColumn.OFFSET + ", written_by = " + ProtocolFlagColumn.KEPT + " where votes_from < ? + "
			+ ProtocolFlagColumn.OFFSET + " and server = pg_postmaster_start_time() and "
			+ ProtocolFlagColumn.IS_GENUINE;

	/** How many names are on a page. */
	static final int PAGE = 500;

	/**
	 * How many names a listing reads in one statement. No index finds the names that have
	 * an owner, and renewals wait behind the statement.
	 */
	static final int LISTED = 10_000;

	/**
	 * The condition that this connection may use the incarnation in the row {@code n}.
	 */
	final String isPresent;

	/** All that an operation on a name needs, in a single row. */
	final String read;

	/** Like {@link #read}, but assumes that the incarnation markers are genuine. */
	final String readWithoutMarker;

	final String session;

	/** A page of the names that have an owner. */
	final String listHeld;

	/** Like {@link #listHeld}, but no further than a name. */
	final String listHeldUntil;

	/** The last of the next {@link #LISTED} names, if there are so many. */
	final String lastListed;

	final String longestLease;

	final String addLongestLease;

	final String raiseLongestLease;

	final String endIncarnation;

	final String beginIncarnation;

	final String changeIncarnation;

	/** Removes the rows which say that other incarnations have markers. */
	final String forgetMarkers;

	/**
	 * Records beside an incarnation that it has markers. Version 0.2 removes this row
	 * when it begins an incarnation, as the row names no server.
	 */
	final String recordMarkers;

	/** Removes the markers of all incarnations. */
	final List<String> removeMarkers;

	/** Reads the origins to store in the markers of a new incarnation. */
	final String origins;

	/** Writes the marker among the names. */
	final String writeNameMarker;

	/** Writes the marker among the sessions, with the place of the server. */
	final String writeSessionMarker;

	final String openSession;

	/** Updates live sessions only: a renewal that comes too late must find nothing. */
	final String renewSession;

	final String closeSession;

	final String removeSessionIfExpired;

	final String addName;

	/** The condition for a change that only a living session may make. */
	final String isAlive;

	/**
	 * The condition that the row {@code l} is owned by a living session on its present
	 * connection.
	 */
	final String isOwnedByAsker;

	/** A page of the sessions and entries that have expired. */
	final String expiredSessions;

	/** Counts the unused names of a page, and finds their highest token. */
	final String unusedNames;

	/** Makes all later tokens higher than the highest tokens of the removed names. */
	final String raiseFloor;

	final String removeUnusedNames;

	private final Dialect dialect;

	private final String changeName;

	private final String changeOwner;

	private final String emptyRow;

	private final String isExpired;

	/**
	 * Creates the statements of one connection.
	 * @param acceptsFlag whether the connection takes part in the roll call
	 */
	LeaseStatements(Dialect dialect, String prefix, boolean acceptsFlag) {
		String nowMillis = dialect.clockMillis();
		String isPresent = "n.server = " + dialect.server() + " and "
				+ (acceptsFlag ? ProtocolFlagColumn.IS_GENUINE : "n.written_by = " + dialect.writtenBy());
		this.dialect = dialect;
		this.isPresent = isPresent;
		String incarnation = "(select n.started_at from lock_node n where n.id = 1 and " + isPresent + ")";
		this.read = "select " + dialect.clockMicros() + " as now_micros, " + dialect.process() + " as process, "
				+ "n.started_at, n.votes_from, n.longest_lease, n.server as run, " + dialect.server()
				+ " as genuine_run, n.written_by as node_origin, " + dialect.writtenBy() + " as genuine_node_origin, "
				+ "m.fence as names_marker, m.successor as cause, m.next_session_id as names_origin, "
				+ dialect.origin("m", "name", prefix) + " as genuine_names_origin, "
				+ "g.incarnation as sessions_marker, g.holder as sessions_origin, "
				+ dialect.origin("g", "session", prefix) + " as genuine_sessions_origin, "
				+ "l.session_id, l.lease, l.token, l.successor, l.fence, l.fence_kept_until, l.queue, "
				+ "l.queue_kept_until, l.texts, l.version, " + session("a", "asking") + ", " + session("o", "owning")
				+ ", " + session("w", "waiting") + ", (" + dialect.waiterListens() + ") as waiter_listens" + ONE_ROW
				+ "left join lock_node n on n.id = 1 "
				+ "left join lock_name m on m.name = '' left join lock_session g on g.id = '' "
				+ "left join lock_name l on l.name = ? left join lock_session a on a.id = ? "
				+ "left join lock_session o on o.id = l.session_id "
				+ "left join lock_session w on w.id = l.next_session_id";
		this.readWithoutMarker = this.read.replace(dialect.origin("m", "name", prefix) + " as", "m.next_session_id as")
			.replace(dialect.origin("g", "session", prefix) + " as", "g.holder as");
		this.session = "select " + session("s", "one") + " from lock_session s where s.id = ?";
		this.listHeld = "select name, session_id, lease, token, successor, fence, fence_kept_until, queue, "
				+ "queue_kept_until, texts, version from lock_name where session_id is not null and name > ? "
				+ "order by name limit " + PAGE;
		this.listHeldUntil = this.listHeld.replace("name > ?", "name > ? and name <= ?");
		this.lastListed = "select name from lock_name where name > ? order by name " + ((dialect == Dialect.H2)
				? "offset " + (LISTED - 1) + " rows limit 1" : "limit 1 offset " + (LISTED - 1));
		this.longestLease = "select longest_lease from lock_usage";
		this.addLongestLease = "insert into lock_usage (id, longest_lease) values (1, ?)" + dialect.unlessPresent();
		this.raiseLongestLease = "update lock_usage set longest_lease = ? where longest_lease < ?";
		this.endIncarnation = "delete from lock_node where started_at = ?";
		// If the longest lease time has changed, the subquery returns null and the insert
		// fails
		this.beginIncarnation = "insert into lock_node (id, started_at, votes_from, longest_lease, server, written_by)"
				+ " values (1, ?, ?, ? + 0 * (select longest_lease from lock_usage where longest_lease = ?), "
				+ dialect.server() + ", " + dialect.transaction() + ")" + dialect.unlessPresent();
		this.changeIncarnation = "update lock_node set votes_from = ?, longest_lease = ?, written_by = "
				+ dialect.transaction() + " where started_at = ? and votes_from = ? and longest_lease = ?";
		this.forgetMarkers = "delete from lock_node where id = 2 and started_at <> ?";
		this.recordMarkers = "insert into lock_node (id, started_at, votes_from, longest_lease, server, written_by) "
				+ "select 2, -n.started_at, 0, 0, " + dialect.noServer() + ", " + dialect.transaction()
				+ " from lock_node n where n.id = 1 and n.started_at = ? and " + isPresent + dialect.unlessPresent();
		this.removeMarkers = List.of("delete from lock_name where name = ''", "delete from lock_session where id = ''");
		this.origins = "select " + dialect.origin(null, "name", prefix) + ", " + dialect.origin(null, "session", prefix)
				+ ServerIdentity.ON_THE_PRIMARY;
		this.writeNameMarker = "insert into lock_name (name, fence, successor, next_session_id, fence_kept_until, "
				+ "queue_kept_until, kept_until, version) values ('', ?, ?, ?, 0, 0, " + Long.MAX_VALUE + ", 0)";
		this.writeSessionMarker = "insert into lock_session (id, incarnation, reply_channel, holder, expires_at, "
				+ "connection_number) values ('', ?, ?, ?, " + Long.MAX_VALUE + ", ?)";
		this.openSession = "insert into lock_session (id, holder, reply_channel, connection_number, expires_at, "
				+ "incarnation) values (?, ?, ?, ?, ?, (select n.started_at from lock_node n where n.started_at = ?"
				+ " and " + isPresent + "))" + dialect.unlessPresent();
		this.renewSession = "update lock_session set holder = ?, reply_channel = ?, connection_number = ?, "
				+ "expires_at = ? where id = ? and connection_number = ? and expires_at = ? and expires_at > "
				+ nowMillis + " and incarnation = " + incarnation;
		this.closeSession = "delete from lock_session where id = ?";
		this.removeSessionIfExpired = "delete from lock_session where id = ? and (expires_at <= " + nowMillis
				+ " or incarnation <> ?)";
		this.emptyRow = ", 0, 0, 0, 0, " + dialect.clockMicros();
		this.addName = ADD_NAME + "values (?" + this.emptyRow + ")" + dialect.unlessPresent();
		String changed = "holder = ?, token = ?, session_id = ?, lease = ?, successor = ?, fence = ?, "
				+ "fence_kept_until = ?, queue = ?, queue_kept_until = ?, next_session_id = ?, kept_until = ?, "
				+ "texts = ?, version = version + 1 where name = ? and version = ?";
		this.changeName = "update lock_name set " + changed;
		this.changeOwner = "update lock_name set since = current_timestamp, " + changed;
		this.isAlive = "exists (select 1 from lock_session s where s.id = ? and s.connection_number <= ? and "
				+ "s.expires_at > " + nowMillis + " and s.incarnation = " + incarnation + dialect.shared() + ")";
		this.isOwnedByAsker = "l.session_id = (select s.id from lock_session s where s.id = ? "
				+ "and s.connection_number = ? and s.expires_at > " + nowMillis + " and s.incarnation = " + incarnation
				+ ") and l.fence_kept_until > " + nowMillis;
		this.isExpired = "expires_at < " + nowMillis;
		this.expiredSessions = "select id from lock_session where " + this.isExpired + " limit " + PAGE;
		String unused = "(kept_until < " + nowMillis + " or session_id is null and queue is null and texts is null and "
				+ "fence < " + dialect.clockMicros() + " - " + UNUSED_MICROS + ")";
		this.unusedNames = "select count(*) as seen, max(name) as last_name, sum(case when " + unused
				+ " then 1 else 0 end) as unused, max(case when " + unused + " then fence end) as fence from "
				+ "(select * from lock_name where name > ? order by name limit " + PAGE + ") p";
		// Any connection keeps the protocol flag here, because the names are removed in
		// any case
		this.raiseFloor = (dialect == Dialect.POSTGRESQL) ? RAISE_FLOOR_UNDER_FLAG
				: "update lock_node set votes_from = ? where votes_from < ? and " + isPresent.replace("n.", "");
		this.removeUnusedNames = removeUnlocked("lock_name", "name",
				"name > ? and name <= ? and fence <= ? and " + unused);
	}

	/**
	 * Returns a statement that removes those of some sessions that have expired. It names
	 * their keys, because a database may lock all rows that it looks at.
	 */
	String removeExpiredSessions(int count) {
		return removeUnlocked("lock_session", "id", "id in " + PlainSql.placeholders(count) + " and " + this.isExpired);
	}

	/**
	 * Returns a statement that removes up to a page of rows. It skips locked rows, so
	 * that the cleanup neither deadlocks nor waits for an open transaction.
	 */
	private String removeUnlocked(String table, String key, String condition) {
		String unlocked = "where " + condition + " limit " + PAGE + " for update skip locked";
		String statement = switch (this.dialect) {
			case POSTGRESQL -> "delete from TABLE where KEY = any(array(select KEY from TABLE UNLOCKED))";
			case MYSQL, MARIADB -> "delete l from (select KEY from TABLE force index (primary) UNLOCKED) p "
					+ "straight_join TABLE l force index (primary) on l.KEY = p.KEY";
			// With "in", H2 would run the subquery again for each row of the table
			case H2 -> "merge into TABLE l using (select KEY from TABLE UNLOCKED) p on l.KEY = p.KEY "
					+ "when matched then delete";
		};
		return statement.replace("TABLE", table).replace("KEY", key).replace("UNLOCKED", unlocked);
	}

	/**
	 * Returns {@link #read} with a row for each name.
	 * @param names a table {@code q} with the columns "name" and "place"
	 */
	String readAll(String names) {
		return this.read.replace("l.name = ?", "l.name = q.name").replace(ONE_ROW, ", q.place from " + names + " ");
	}

	/** Returns {@link #read} with further columns, from further joins. */
	String readWith(String columns, String joins) {
		return this.read.replace(ONE_ROW, columns + ONE_ROW) + joins;
	}

	/** Returns the query of {@link #session} for several sessions. */
	static String sessions(int count) {
		return "select " + session("s", "one") + " from lock_session s where s.id in " + PlainSql.placeholders(count);
	}

	/** Returns an insert of empty rows for a table {@code q} of names. */
	String addNames(String names) {
		return ADD_NAME + "select q.name" + this.emptyRow + " from " + names;
	}

	/** Returns the statement for one change. */
	String change(NameChange change, boolean ifAlive) {
		String statement = change.changesOwner() ? this.changeOwner : this.changeName;
		return ifAlive ? statement + " and " + this.isAlive : statement;
	}

	private static String session(String table, String role) {
		return Stream.of("id", "holder", "reply_channel", "incarnation", "connection_number", "expires_at")
			.map((column) -> table + "." + column + " as " + role + "_" + column)
			.collect(Collectors.joining(", "));
	}

}
