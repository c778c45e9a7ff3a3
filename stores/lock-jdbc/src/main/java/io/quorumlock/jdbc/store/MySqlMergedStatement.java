package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;

/**
 * The statement with which MySQL and MariaDB grant the names that are free, and release
 * the names that nobody waits for, without reading them first.
 * <p>
 * Only the update count tells what the statement has done. A row that was changed counts
 * twice, and a row that was added or refused counts once at most, so the count cannot
 * prove that a new name was granted. A <em>placeholder</em> therefore precedes the
 * acquire of a name that is probably new. The placeholder is the release of a lease that
 * does not exist: it adds the row if that is missing, and never changes it. The grant is
 * then a change. Each request has its highest possible count only if it has taken effect,
 * and any lower sum makes the store read the rows.
 */
final class MySqlMergedStatement {

	/**
	 * The merged statement. The column {@code fence} is the name's highest token.
	 * Depending on the SQL mode, an assignment may or may not see the assignments before
	 * it. The condition {@link #APPLIES} therefore stays true until the last assignment,
	 * and a release leaves the number of its lease in the row.
	 */
	private static final String ACQUIRE_OR_RELEASE = """
			%7$s lock_name (name, holder, token, since, session_id, lease, fence, fence_kept_until,
				queue_kept_until, kept_until, version)
			select q.name, if(q.token > 0, s.holder, null), nullif(q.token, 0), %8$s,
				if(q.token > 0, s.id, null), q.lease, q.fence, %2$s, 0, %2$s, %1$s
			from (ROWS) q, lock_session s, lock_node n, lock_name m
			where s.id = ? and s.connection_number = ? and s.expires_at > %1$s / 1000
				and n.id = 1 and s.incarnation = n.started_at and n.server = @@hostname
				and m.name = '' and m.next_session_id = %3$s and m.fence <= n.started_at
				and greatest(n.started_at, n.votes_from) <= %1$s
				and (q.token = 0 or q.token > n.votes_from and q.token <= %1$s + %4$s)
			order by q.position %5$s
			on duplicate key update %6$s
			""";

	private static final String APPLIES = "lock_name.queue is null and if(values(token) is null, "
			+ "lock_name.session_id = ? and lock_name.lease = values(lease), lock_name.session_id is null and "
			+ "(lock_name.fence < values(token) or lock_name.token = values(token)))";

	private static final List<String> CHANGES = List.of("version=lock_name.version + 1", "holder=values(holder)",
			"since=values(since)", "successor=null", "fence_kept_until=values(fence_kept_until)",
			"kept_until=greatest(if(lock_name.texts is null, 0, lock_name.kept_until), values(kept_until))",
			"lease=values(lease)", "token=values(token)", "fence=greatest(lock_name.fence, values(fence))",
			"session_id=values(session_id)");

	/**
	 * The statement for a single release. It grants nothing, so it skips the markers,
	 * whose check is the most expensive part of the merged statement. Its time goes
	 * through the local zone for the reason that {@link Dialect#countedTime(long)} gives.
	 */
	private static final String RELEASE = """
			update lock_name set version = version + 1, holder = null, token = null, session_id = null,
				successor = null, since = from_unixtime(unix_timestamp()), fence_kept_until = %1$s,
				kept_until = greatest(if(texts is null, 0, kept_until), %1$s)
			where name = ? and session_id = ? and lease = ? and queue is null
				and exists (select 1 from lock_session s where s.id = ? and s.connection_number = ?)
			""";

	/**
	 * The most rows for which a statement is prepared on the server. Three cover a single
	 * caller, and a server limits the prepared statements of all its clients together.
	 */
	private static final int MAX_NAMED = 3;

	/**
	 * The most rows for which a statement is cached. Larger ones are prepared each time.
	 */
	private static final int MAX_KEPT = 100;

	/** More placeholders in a statement would cost more than the read that they save. */
	private static final int MAX_PLACEHOLDERS = 16;

	/** The lease of a placeholder, which no grant has. */
	private static final long NO_LEASE = -1;

	private static final int MAX_KNOWN = 1000;

	private final SqlRunner runner;

	private final String acquireOrRelease;

	private final String release;

	/** The names that were asked for lately, which probably have a row. */
	private final Set<String> known = new HashSet<>();

	private final Map<Integer, String> bySize = new HashMap<>();

	private final MariaDbPreparedStatements named;

	MySqlMergedStatement(SqlRunner runner, NodeRules rules) {
		Dialect dialect = runner.dialect;
		this.runner = runner;
		// Only on MariaDB: MySQL takes the parameters from variables, which costs a round
		// trip
		this.named = new MariaDbPreparedStatements(this.runner, dialect == Dialect.MARIADB);
		String now = dialect.clockMicros();
		this.release = RELEASE.formatted(now + " div 1000 + " + rules.fenceRetentionMillis());
		this.acquireOrRelease = ACQUIRE_OR_RELEASE.formatted(now,
				now + " div 1000 + " + MergedStatementParameters.retention(rules),
				dialect.origin("m", "name", runner.prefix), rules.maxSkewMicros(), dialect.shared(),
				CHANGES.stream()
					.map((change) -> change.replaceFirst("(\\w+)=(.*)",
							"lock_name.$1 = if(" + APPLIES + ", $2, lock_name.$1)"))
					.collect(Collectors.joining(", ")),
				dialect.countedInsert(), dialect.countedTime(0, "@@global.time_zone"));
	}

	/** See {@link LeaseTables#acquireOrRelease}. */
	List<Operation> acquireOrRelease(List<Operation> requests, long connection) throws SQLException {
		MergedStatementParameters rows = new MergedStatementParameters(requests, this.runner);
		int size = requests.size();
		if (size == 1 && requests.get(0) instanceof Operation.Release) {
			Object[] values = { rows.names[0], rows.session, rows.leases[0], rows.session, connection };
			return (this.named.update(this.release, values) > 0) ? List.of() : requests;
		}
		BitSet placeholders = choosePlaceholders(rows);
		int count = merge(rows, placeholders, connection);
		if (count == 2 * size + placeholders.cardinality()) {
			return List.of();
		}
		return (count > 0) ? rows
			.notDone(prepareFor(size, MergedStatementParameters.READ + "in " + PlainSql.placeholders(size), rows.names))
				: requests;
	}

	/**
	 * Grants the names that are free, and returns whether all are known to be granted.
	 */
	boolean grantsAll(List<Operation> acquires, long connection) throws SQLException {
		MergedStatementParameters rows = new MergedStatementParameters(acquires, this.runner);
		return merge(rows, new BitSet(), connection) == 2 * acquires.size();
	}

	/** Returns the positions of the requests that get a placeholder. */
	private BitSet choosePlaceholders(MergedStatementParameters rows) {
		if (this.known.size() >= MAX_KNOWN) {
			this.known.clear();
		}
		BitSet chosen = new BitSet();
		for (int i = 0; i < rows.names.length; i++) {
			chosen.set(i, rows.tokens[i] != 0 && this.known.add(rows.names[i]));
		}
		return (chosen.cardinality() <= MAX_PLACEHOLDERS) ? chosen : new BitSet();
	}

	/** Runs the merged statement, and returns its count. */
	private int merge(MergedStatementParameters rows, BitSet placeholders, long connection) throws SQLException {
		List<Object> values = new ArrayList<>();
		int size = 0;
		for (int i = 0; i < rows.names.length; i++) {
			if (placeholders.get(i)) {
				Collections.addAll(values, size++, rows.names[i], NO_LEASE, 0L, 0L);
			}
			Collections.addAll(values, size++, rows.names[i], rows.leases[i], rows.tokens[i], rows.highestTokens[i]);
		}
		Collections.addAll(values, rows.session, connection);
		values.addAll(Collections.nCopies(CHANGES.size(), rows.session));
		String statement = (size <= MAX_KEPT) ? this.bySize.computeIfAbsent(size, this::acquireOrRelease)
				: acquireOrRelease(size);
		return (size <= MAX_NAMED) ? this.named.update(statement, values.toArray())
				: prepareFor(size, statement, values.toArray()).executeUpdate();
	}

	private String acquireOrRelease(int size) {
		return this.acquireOrRelease.replace("ROWS",
				"select ? as position, ? as name, ? as lease, ? as token, ? as fence"
						+ " union all select ?, ?, ?, ?, ?".repeat(size - 1));
	}

	private SqlCall prepareFor(int size, String statement, Object[] values) throws SQLException {
		return (size <= MAX_KEPT) ? this.runner.prepare(statement, values) : this.runner.prepareOnce(statement, values);
	}

}
