package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * The statements about other sessions that follow one read. Many rows mention the same
 * few sessions, so each statement runs only once. The results must not be used with rows
 * that are read later.
 */
final class SessionLookups {

	private final LeaseTables tables;

	private final Map<SessionId, @Nullable SessionRecord> sessions = new HashMap<>();

	private final Map<String, Boolean> listening = new HashMap<>();

	private final Map<SessionId, Boolean> gone = new HashMap<>();

	SessionLookups(LeaseTables tables) {
		this.tables = tables;
	}

	NodeState.Page names(String cursor) throws SQLException {
		return this.tables.names(cursor);
	}

	@Nullable SessionRecord session(SessionId id) throws SQLException {
		if (!this.sessions.containsKey(id)) {
			this.sessions.put(id, this.tables.session(id));
		}
		return this.sessions.get(id);
	}

	/** Reads sessions together, before they are asked for one by one. */
	void prefetch(List<SessionId> ids) throws SQLException {
		List<SessionId> unread = ids.stream().distinct().filter((id) -> !this.sessions.containsKey(id)).toList();
		if (unread.size() > 1) {
			Map<SessionId, SessionRecord> found = this.tables.readSessions(unread);
			unread.forEach((id) -> this.sessions.put(id, found.get(id)));
		}
	}

	boolean listens(String replyChannel) throws SQLException {
		Boolean listens = this.listening.get(replyChannel);
		if (listens == null) {
			listens = this.tables.listens(replyChannel);
			this.listening.put(replyChannel, listens);
		}
		return listens;
	}

	/**
	 * Removes a session that had expired when it was read.
	 * @return {@code false} if it was prolonged after all
	 */
	boolean removeExpired(SessionId id, Incarnation incarnation) throws SQLException {
		Boolean isGone = this.gone.get(id);
		if (isGone == null) {
			boolean removed = this.tables.removeIfExpired(id, incarnation);
			if (removed) {
				this.tables
					.publish(List.of(new NodeDecision.Message(Incarnation.CHANNEL, Incarnation.SESSION_EXPIRED)));
			}
			isGone = removed || this.tables.session(id) == null;
			this.gone.put(id, isGone);
		}
		return isGone;
	}

}
