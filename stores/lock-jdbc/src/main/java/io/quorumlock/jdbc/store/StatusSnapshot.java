package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.Objects;

import io.quorumlock.node.Attendance;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeNotes;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.RollEntry;
import io.quorumlock.node.RollRecord;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * The rows on which a decision about the node as a whole is based. Such a decision looks
 * at no name and at no particular session.
 */
final class StatusSnapshot implements NodeState {

	private final StatusTables tables;

	private final StoredStatus status;

	StatusSnapshot(StatusTables tables, StoredStatus status) {
		this.tables = tables;
		this.status = status;
	}

	@Override
	public long nowMicros() {
		return this.status.state().nowMicros();
	}

	@Override
	public Incarnation incarnation() {
		return Objects.requireNonNull(this.status.state().incarnation());
	}

	@Override
	public @Nullable NodeNotes notes() {
		return this.status.notes();
	}

	@Override
	public @Nullable RollRecord roll() {
		StoredRoll row = this.status.roll();
		return (row != null) ? row.record() : null;
	}

	@Override
	public @Nullable RollEntry entry(String id) {
		return this.status.entry();
	}

	/**
	 * Takes a round trip. The count is later than the other rows, which the conditions of
	 * the {@link RollWrite} make up for.
	 */
	@Override
	public Attendance attendance() {
		try {
			return this.tables.attendance(incarnation());
		}
		catch (SQLException ex) {
			throw new Snapshot.ReadFailedException(ex);
		}
	}

	@Override
	public boolean hasFormerEntries() {
		return this.status.hasFormerEntries();
	}

	@Override
	public boolean hasSessionsOffTheRoll() {
		return this.status.hasStrangers();
	}

	/** Takes a statement, which is only needed when the guard is about to fall. */
	@Override
	public boolean hasSessionBeyond(long millis) {
		try {
			return this.tables.hasSessionBeyond(incarnation(), millis);
		}
		catch (SQLException ex) {
			throw new Snapshot.ReadFailedException(ex);
		}
	}

	@Override
	public NameRecord name(String name) {
		throw new UnsupportedOperationException();
	}

	@Override
	public Page names(String cursor) {
		throw new UnsupportedOperationException();
	}

	@Override
	public @Nullable SessionRecord session(SessionId id) {
		throw new UnsupportedOperationException();
	}

	@Override
	public boolean listens(String replyChannel) {
		throw new UnsupportedOperationException();
	}

}
