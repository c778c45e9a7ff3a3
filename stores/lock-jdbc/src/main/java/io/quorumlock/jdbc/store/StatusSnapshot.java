package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.Objects;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.MemberCount;
import io.quorumlock.node.MembershipEntry;
import io.quorumlock.node.MembershipViewRecord;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * The rows on which a decision about the node as a whole is based. Such a decision looks
 * at no name and at no particular session.
 */
final class StatusSnapshot implements NodeState {

	private final NodeStatusTables tables;

	private final StoredStatus status;

	StatusSnapshot(NodeStatusTables tables, StoredStatus status) {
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
	public @Nullable NodeMetadata metadata() {
		return this.status.metadata();
	}

	@Override
	public @Nullable MembershipViewRecord view() {
		StoredMembershipView row = this.status.view();
		return (row != null) ? row.record() : null;
	}

	@Override
	public @Nullable MembershipEntry entry(String id) {
		return this.status.entry();
	}

	/**
	 * Takes a round trip. The count is later than the other rows, which the conditions of
	 * the {@link MembershipWrite} make up for.
	 */
	@Override
	public MemberCount attendance() {
		try {
			return this.tables.attendance(incarnation());
		}
		catch (SQLException ex) {
			throw new RowSnapshot.ReadFailedException(ex);
		}
	}

	@Override
	public boolean hasLegacyEntries() {
		return this.status.hasLegacyEntries();
	}

	@Override
	public boolean hasSessionsOutsideRollCall() {
		return this.status.hasStrangers();
	}

	/** Takes a statement, which is only needed when the guard is about to fall. */
	@Override
	public boolean hasSessionBeyond(long millis) {
		try {
			return this.tables.hasSessionBeyond(incarnation(), millis);
		}
		catch (SQLException ex) {
			throw new RowSnapshot.ReadFailedException(ex);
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
