package io.quorumlock.jdbc.store;

import java.io.Serial;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * The rows on which one decision is based. Sessions that only a few decisions need are
 * read on demand. Other rows may have changed by then, which the conditions of the
 * statements that store the decision detect.
 */
final class RowSnapshot implements NodeState {

	private final SessionLookups lookups;

	private final StoredState state;

	private final Map<SessionId, @Nullable SessionRecord> sessions;

	private NameRecord record;

	private boolean hasLookedUpSession;

	RowSnapshot(SessionLookups lookups, StoredState state, @Nullable SessionId asking) {
		this.lookups = lookups;
		this.record = state.name().record();
		this.state = state;
		this.sessions = new HashMap<>(state.sessions());
		NameRecord.Grant grant = state.name().record().grant();
		if (asking != null) {
			this.sessions.putIfAbsent(asking, null);
		}
		if (grant != null) {
			this.sessions.putIfAbsent(grant.session(), null);
		}
	}

	/** All sessions that the decision has looked at. */
	Map<SessionId, @Nullable SessionRecord> sessions() {
		return this.sessions;
	}

	SessionLookups lookups() {
		return this.lookups;
	}

	/** The row of the name as it was read. */
	NameRow row() {
		return this.state.name();
	}

	/**
	 * Lets the next decision build on one that is going to be stored together with it.
	 */
	void assume(NameRecord next) {
		this.record = next;
	}

	@Override
	public long nowMicros() {
		return this.state.nowMicros();
	}

	@Override
	public Incarnation incarnation() {
		return Objects.requireNonNull(this.state.incarnation());
	}

	@Override
	public NameRecord name(String name) {
		return this.record;
	}

	@Override
	public Page names(String cursor) {
		try {
			return this.lookups.names(cursor);
		}
		catch (SQLException ex) {
			throw new ReadFailedException(ex);
		}
	}

	/**
	 * A release usually needs one more session than came with the row. A decision that
	 * needs a second one tends to look at the whole queue, which is then read at once.
	 */
	@Override
	public @Nullable SessionRecord session(SessionId id) {
		if (!this.sessions.containsKey(id)) {
			try {
				if (this.hasLookedUpSession) {
					this.lookups.prefetch(this.record.queue().stream().map(NameRecord.Waiter::session).toList());
				}
				this.hasLookedUpSession = true;
				this.sessions.put(id, this.lookups.session(id));
			}
			catch (SQLException ex) {
				throw new ReadFailedException(ex);
			}
		}
		return this.sessions.get(id);
	}

	@Override
	public boolean listens(String replyChannel) {
		List<NameRecord.Waiter> queue = this.state.name().record().queue();
		SessionRecord next = queue.isEmpty() ? null : this.sessions.get(queue.get(0).session());
		if (next != null && next.replyChannel().equals(replyChannel) && this.state.waiterListens()) {
			return true;
		}
		try {
			return this.lookups.listens(replyChannel);
		}
		catch (SQLException ex) {
			throw new ReadFailedException(ex);
		}
	}

	/** Carries the exception of a statement through the rules, which know no database. */
	static final class ReadFailedException extends RuntimeException {

		@Serial
		private static final long serialVersionUID = 1L;

		private final SQLException failure;

		ReadFailedException(SQLException failure) {
			super(failure);
			this.failure = failure;
		}

		SQLException failure() {
			return this.failure;
		}

	}

}
