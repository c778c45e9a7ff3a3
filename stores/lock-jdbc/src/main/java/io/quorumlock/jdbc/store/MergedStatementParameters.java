package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;

/**
 * The acquires and releases of one session, as the parameters of a merged statement. A
 * release has the token 0. The highest tokens go into the column {@code fence}.
 */
final class MergedStatementParameters {

	/** The query for the rows after the statement. Append a condition on the name. */
	static final String READ = "select name, session_id, lease, token from lock_name where queue is null and name ";

	final String session;

	final String[] names;

	final long[] leases;

	final long[] tokens;

	final long[] highestTokens;

	private final List<Operation> requests;

	MergedStatementParameters(List<Operation> requests, SqlRunner runner) throws SQLException {
		this.requests = requests;
		this.session = Objects.requireNonNull(requests.get(0).session()).reveal();
		this.names = new String[requests.size()];
		this.leases = new long[requests.size()];
		this.tokens = new long[requests.size()];
		this.highestTokens = new long[requests.size()];
		for (int i = 0; i < requests.size(); i++) {
			this.names[i] = runner.column(Objects.requireNonNull(requests.get(i).name()));
			if (requests.get(i) instanceof Operation.Acquire acquire) {
				this.leases[i] = acquire.lease();
				this.tokens[i] = (acquire.token() > 0) ? acquire.token() : -1;
				this.highestTokens[i] = acquire.token() + acquire.block() - 1;
			}
			else {
				this.leases[i] = ((Operation.Release) requests.get(i)).lease();
			}
		}
	}

	/**
	 * Returns the requests whose rows do not show that they took effect.
	 * @param read a {@link #READ} of all names
	 */
	List<Operation> notDone(SqlCall read) throws SQLException {
		Map<String, Integer> places = new HashMap<>();
		for (int i = 0; i < this.names.length; i++) {
			places.putIfAbsent(this.names[i], i);
		}
		BitSet done = new BitSet();
		try (ResultSet row = read.executeQuery()) {
			while (row.next()) {
				// Not found if the database has changed the name
				Integer i = places.get(row.getString("name"));
				if (i != null) {
					done.set(i, isDone(i, row));
				}
			}
		}
		return IntStream.range(0, this.names.length).filter((i) -> !done.get(i)).mapToObj(this.requests::get).toList();
	}

	private boolean isDone(int i, ResultSet row) throws SQLException {
		String owner = row.getString("session_id");
		return (this.tokens[i] == 0) ? owner == null : this.session.equals(owner)
				&& row.getLong("lease") == this.leases[i] && row.getLong("token") == this.tokens[i];
	}

	/** Returns an expression for how long the row of a request {@code q} is kept. */
	static String retention(NodeRules rules) {
		return "case when q.token > 0 then " + NodeRules.HELD_RETENTION_MILLIS + " else " + rules.fenceRetentionMillis()
				+ " end";
	}

}
