package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;

/**
 * Acquires and releases of one session as the columns of one statement. A release has the
 * token 0.
 */
final class MergedRows {

	final String session;

	final String[] names;

	final long[] leases;

	final long[] tokens;

	final long[] fences;

	private final List<Operation> requests;

	private final Map<String, Integer> positions = new HashMap<>();

	MergedRows(List<Operation> requests, SqlLeaseTables tables) throws SQLException {
		this.requests = requests;
		this.session = Objects.requireNonNull(requests.get(0).session()).reveal();
		this.names = new String[requests.size()];
		this.leases = new long[requests.size()];
		this.tokens = new long[requests.size()];
		this.fences = new long[requests.size()];
		for (int i = 0; i < requests.size(); i++) {
			this.names[i] = tables.column(name(i));
			this.positions.put(this.names[i], i);
			if (requests.get(i) instanceof Operation.Acquire acquire) {
				this.leases[i] = acquire.lease();
				this.tokens[i] = (acquire.token() > 0) ? acquire.token() : -1;
				this.fences[i] = acquire.token() + acquire.block() - 1;
			}
			else {
				this.leases[i] = ((Operation.Release) requests.get(i)).lease();
			}
		}
	}

	/** The position of a name as it is stored, -1 if the database has changed it. */
	int positionOf(String stored) {
		return this.positions.getOrDefault(stored, -1);
	}

	/** The name as the engine knows it. */
	String name(int position) {
		return Objects.requireNonNull(this.requests.get(position).name());
	}

	/** For how long the row of a request {@code q} is kept. */
	static String retention(NodeRules rules) {
		return "case when q.token > 0 then " + NodeRules.HELD_RETENTION_MILLIS + " else " + rules.fenceRetentionMillis()
				+ " end";
	}

}
