package io.quorumlock.jdbc.store;

import java.sql.SQLException;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.MemberCount;
import io.quorumlock.node.Operation;

/**
 * The part of the {@link LeaseTables} that concerns the node as a whole: its restart
 * guard, its metadata and its roll call.
 */
public interface NodeStatusTables {

	/** Reads the clock, the incarnation and the metadata. */
	StoredStatus read() throws SQLException;

	/**
	 * Stores a change completely or not at all. If the longest lease time falls, so does
	 * the time that survives crashes.
	 * @return {@code false} if a row has changed since it was read, or if a session no
	 * longer allows the fall
	 */
	boolean change(StatusChange change) throws SQLException;

	/**
	 * Returns whether a session lasts beyond a time, or an instance is running that could
	 * open such a session without writing the metadata.
	 */
	boolean hasSessionBeyond(Incarnation incarnation, long millis) throws SQLException;

	/**
	 * Returns whether this connection takes part in the roll call. The remaining methods
	 * are only called if it does.
	 */
	default boolean usesRollCall() {
		return false;
	}

	/**
	 * Reads the state with the membership view and the entry of a heartbeat. The tables
	 * may first prolong what the heartbeat would prolong, which saves an ordinary
	 * heartbeat its write.
	 */
	default StoredStatus heartbeat(Operation.Heartbeat heartbeat) throws SQLException {
		throw new UnsupportedOperationException();
	}

	/** Removes the entries that have expired, and then counts those of an incarnation. */
	default MemberCount attendance(Incarnation incarnation) throws SQLException {
		throw new UnsupportedOperationException();
	}

	/**
	 * Stores the view together with an entry.
	 * @return {@code false} if the conditions of the write are no longer met
	 */
	default boolean change(MembershipWrite write) throws SQLException {
		throw new UnsupportedOperationException();
	}

	/**
	 * Returns whether a registered instance would take a protocol flag for a loss. An
	 * idle instance has no session by which it could be recognized.
	 */
	default boolean hasMembersOutsideRollCall() throws SQLException {
		return false;
	}

}
