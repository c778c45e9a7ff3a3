package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.IncarnationMarker;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.ProtocolFlag;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * Translates between the columns of the tables and the records of a node. The column
 * {@code fence} of {@code lock_name} is the name's highest token.
 */
final class NodeRowMapper {

	private NodeRowMapper() {
	}

	/** Reads a row of {@link LeaseStatements#read}. */
	static StoredState state(ResultSet row) throws SQLException {
		if (row.getString("process") == null) {
			// See SqlRunner.bindToSession
			throw new SQLException("The driver has replaced the connection", "08003");
		}
		Map<SessionId, SessionRecord> sessions = new HashMap<>();
		readSession(row, "asking", sessions);
		readSession(row, "owning", sessions);
		readSession(row, "waiting", sessions);
		ProtocolFlag protocolFlag = ProtocolFlagColumn.read(row.getString("node_origin"),
				row.getString("genuine_node_origin"));
		long startedAt = row.getLong("started_at");
		Incarnation incarnation = row.wasNull() ? null
				: new Incarnation(startedAt, row.getLong("votes_from") - ProtocolFlagColumn.offset(protocolFlag),
						row.getLong("longest_lease"), QuarantineCause.of(String.valueOf(row.getString("cause"))),
						protocolFlag);
		long now = row.getLong("now_micros");
		return new StoredState(now, row.getString("process"), incarnation, readMarker(row, startedAt, protocolFlag),
				genuineMarker(row, now), readName(row), sessions, row.getBoolean("waiter_listens"));
	}

	/**
	 * Combines the incarnation markers of the tables into one. Each table has its own
	 * marker, because each can be emptied alone. A marker may be older than the
	 * incarnation, because version 0.2 writes no markers. A protocol flag is reported
	 * with the incarnation, and is not part of the marker.
	 */
	private static @Nullable IncarnationMarker readMarker(ResultSet row, long startedAt, ProtocolFlag protocolFlag)
			throws SQLException {
		String nodeOrigin = row.getString((protocolFlag != ProtocolFlag.NONE) ? "genuine_node_origin" : "node_origin");
		boolean complete = row.getString("names_origin") != null && row.getString("sessions_origin") != null
				&& row.getLong("names_marker") <= startedAt && row.getLong("sessions_marker") <= startedAt;
		return complete
				? new IncarnationMarker(startedAt, row.getString("run"),
						String.join(" ", row.getString("names_origin"), row.getString("sessions_origin"), nodeOrigin))
				: null;
	}

	private static IncarnationMarker genuineMarker(ResultSet row, long now) throws SQLException {
		return new IncarnationMarker(now, row.getString("genuine_run"),
				String.join(" ", row.getString("genuine_names_origin"), row.getString("genuine_sessions_origin"),
						row.getString("genuine_node_origin")));
	}

	static NameRow readName(ResultSet row) throws SQLException {
		long version = row.getLong("version");
		if (row.wasNull()) {
			return NameRow.UNKNOWN;
		}
		String owner = row.getString("session_id");
		NameRecord.Grant grant = (owner != null) ? new NameRecord.Grant(new SessionId(owner), row.getLong("lease"),
				row.getLong("token"), row.getString("successor")) : null;
		return new NameRow(new NameRecord(row.getLong("fence"), grant, row.getLong("fence_kept_until"),
				ListColumnCodec.readQueue(row.getString("queue")), row.getLong("queue_kept_until"),
				ListColumnCodec.readValues(row.getString("texts"))), version);
	}

	static void readSession(ResultSet row, String role, Map<SessionId, SessionRecord> sessions) throws SQLException {
		String id = row.getString(role + "_id");
		if (id != null) {
			sessions.put(new SessionId(id),
					new SessionRecord(row.getString(role + "_holder"), row.getString(role + "_reply_channel"),
							row.getLong(role + "_incarnation"), row.getLong(role + "_connection_number"),
							row.getLong(role + "_expires_at")));
		}
	}

	/**
	 * Returns what a change writes, apart from the values, in the order of
	 * {@link NameBatches#COLUMNS}. The caller may add to the list.
	 */
	static List<@Nullable Object> values(NameChange change) {
		NameRecord next = change.next();
		NameRecord.Grant grant = next.grant();
		long keptUntil = Math.max(next.keptUntil(), next.queueKeptUntil());
		for (NameRecord.Value value : next.savedValues().values()) {
			keptUntil = Math.max(keptUntil, value.keptUntil());
		}
		List<@Nullable Object> values = new ArrayList<>();
		values.add(change.holder());
		values.add((grant != null) ? grant.token() : null);
		values.add((grant != null) ? grant.session().reveal() : null);
		values.add((grant != null) ? grant.lease() : null);
		values.add((grant != null) ? grant.successor() : null);
		values.add(next.highestToken());
		values.add(next.keptUntil());
		values.add(ListColumnCodec.queue(next.queue()));
		values.add(next.queueKeptUntil());
		values.add(next.queue().isEmpty() ? null : next.queue().get(0).session().reveal());
		values.add(keptUntil);
		return values;
	}

}
