package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import io.quorumlock.jdbc.fence.Fence.Outcome;

/**
 * The rows that a transaction enters in one step. A {@link FenceCheck} chooses the
 * tables, and an object of this type runs the statements on each of them.
 */
interface FenceRows {

	/** Whether {@link #tryEnter} may be called. */
	boolean canTry(FenceTable table, Connection connection) throws SQLException;

	/**
	 * Enters the shared table without looking the tables up first. The statements decide
	 * nothing if the connection may also have a fence table of its own.
	 * @param before statements to send first in the same round trip, on PostgreSQL
	 * @return the outcome, or empty if the tables have to be looked up
	 */
	Optional<Outcome> tryEnter(FenceTable table, String before, Connection connection) throws SQLException;

	/** Enters a table that has been looked up. */
	Outcome enter(FenceTable table, Connection connection) throws SQLException;

}
