package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;

import io.quorumlock.node.Decision;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * The tables in which a node stores leases. Each method is one statement in a transaction
 * of its own; those of other instances run in between. So every change names the state on
 * which it is based, and has no effect if that is no longer the present one.
 */
public interface LeaseTables {

	/**
	 * Reads what most decisions need.
	 * @param name the name that the operation is about, {@code null} if there is none
	 * @param session the session of the operation, {@code null} if there is none
	 * @return the rows as they are now
	 */
	StoredState read(@Nullable String name, @Nullable SessionId session) throws SQLException;

	/**
	 * Reads the same for a release. It grants nothing if nobody waits, so the marks need
	 * not be genuine then.
	 * @param name the name
	 * @param session the session of the operation
	 * @return the rows as they are now
	 */
	default StoredState readForRelease(String name, SessionId session) throws SQLException {
		return read(name, session);
	}

	/**
	 * Reads the names that have an owner, page by page.
	 * @param cursor {@link io.quorumlock.node.Operation.ListHeld#BEGINNING}, or where the
	 * last page ended
	 * @return the names as they are stored: of a long one, its beginning
	 */
	NodeState.Page names(String cursor) throws SQLException;

	/**
	 * Reads a session.
	 * @param id the id of the session
	 * @return the session, {@code null} if there is none; it may have expired
	 */
	@Nullable SessionRecord session(SessionId id) throws SQLException;

	/**
	 * Whether an instance listens on a channel.
	 * @param replyChannel the channel of a session
	 * @return {@code true} also if that is not known
	 */
	boolean listens(String replyChannel) throws SQLException;

	/**
	 * Reads the longest lease time that this store was ever told, from a table that
	 * survives crashes and failovers.
	 * @return milliseconds, {@code null} if the store has never been used
	 */
	@Nullable Long longestLeaseMillis() throws SQLException;

	/**
	 * Stores the longest lease time where it survives crashes and failovers.
	 * @param millis the longest lease time; a longer one that is stored already stays
	 */
	void keepLongestLease(long millis) throws SQLException;

	/**
	 * Begins an incarnation, and writes its marks into the tables with grants and
	 * sessions, unless another instance has just done so.
	 * @param former the incarnation that ends, {@code null} if none is stored
	 * @param next the new incarnation
	 * @param longestLeaseMillis the longest lease time on which it is based
	 * @return whether it began
	 */
	boolean begin(@Nullable Incarnation former, Incarnation next, long longestLeaseMillis) throws SQLException;

	/**
	 * Writes the marks of an incarnation that has none, as version 0.2 has begun it.
	 * @param incarnation the incarnation
	 * @return {@code false} if it is over, or had marks that were lost
	 */
	default boolean adopt(Incarnation incarnation) throws SQLException {
		return false;
	}

	/**
	 * Continues an incarnation after a restart in which nothing was lost.
	 * @param incarnation the incarnation
	 * @return {@code false} if something may have been lost
	 */
	default boolean resume(Incarnation incarnation) throws SQLException {
		return false;
	}

	/**
	 * Since when the server runs, after a restart in which its tables have kept their
	 * rows.
	 * @param nowMicros the present time, if that is not known
	 * @return the time by the clock of the database, in microseconds since the epoch
	 */
	default long restartedAt(long nowMicros) throws SQLException {
		return nowMicros;
	}

	/**
	 * Whether this instance or another one that is still connected has used the tables
	 * before, although these say nothing about it. They were emptied or dropped then.
	 * @return {@code false} also if that is not known
	 */
	default boolean wereUsed() throws SQLException {
		return false;
	}

	/**
	 * Whether the database was closed since the last incarnation, which it cannot be as
	 * long as one of its instances runs.
	 * @return {@code true} if no lease can be left
	 */
	default boolean hasOutlivedInstances() throws SQLException {
		return false;
	}

	/**
	 * Changes what is known about the present incarnation.
	 * @param former what was known
	 * @param next what is known now
	 * @return whether the former was still the present state
	 */
	boolean change(Incarnation former, Incarnation next) throws SQLException;

	/**
	 * Adds a session.
	 * @param id the id of the session
	 * @param session the session
	 * @return {@code false} if there is one with this id, or if its incarnation is over
	 */
	boolean add(SessionId id, SessionRecord session) throws SQLException;

	/**
	 * Changes a session that has not expired.
	 * @param id the id of the session
	 * @param former what it was
	 * @param next what it becomes
	 * @return {@code false} if it has expired, ended or changed
	 */
	boolean change(SessionId id, SessionRecord former, SessionRecord next) throws SQLException;

	/**
	 * Ends a session.
	 * @param id the id of the session
	 */
	void remove(SessionId id) throws SQLException;

	/**
	 * Removes a session that has expired, or that began in another incarnation. Nobody
	 * can prolong it afterwards.
	 * @param id the id of the session
	 * @param incarnation the present incarnation
	 * @return {@code false} if there is none, or if it was prolonged after all
	 */
	boolean removeIfExpired(SessionId id, Incarnation incarnation) throws SQLException;

	/**
	 * Adds a row for a name that has none, without an owner.
	 * @param name the name
	 */
	void add(String name) throws SQLException;

	/**
	 * Changes the record of a name.
	 * @param name the name
	 * @param former the row on which the change is based
	 * @param next the new record
	 * @param holder the public id of the owner's instance, {@code null} if there is no
	 * owner
	 * @param asker who has to be alive for this, {@code null} if nobody has to
	 * @param messages what to publish with the change
	 * @return {@code false} if the row has changed, or the asker is not alive
	 */
	boolean change(String name, StoredName former, NameRecord next, @Nullable String holder, @Nullable Asker asker,
			List<Decision.Message> messages) throws SQLException;

	/**
	 * Grants names that are free in a single statement, if the database can do that.
	 * @param requests what is asked for, each name once
	 * @param connection the connection on which it is asked for
	 * @return the names that were granted; the rows of the others have to be looked at
	 */
	default Set<String> acquireIfFree(List<Operation.Acquire> requests, long connection) throws SQLException {
		return Set.of();
	}

	/**
	 * Releases names for which nobody waits in a single statement, if the database can do
	 * that.
	 * @param requests what is released, each name once
	 * @param connection the connection on which it is released
	 * @return the names that were released; the rows of the others have to be looked at
	 */
	default Set<String> releaseIfUnwanted(List<Operation.Release> requests, long connection) throws SQLException {
		return Set.of();
	}

	/**
	 * Publishes messages. They are hints, so nothing is wrong if they are lost.
	 * @param messages the messages, in order
	 */
	void publish(List<Decision.Message> messages) throws SQLException;

	/**
	 * The requesting session, which must still be alive.
	 *
	 * @param session the id of the session
	 * @param connection the connection on which it asks; a later one must not have been
	 * used
	 */
	record Asker(SessionId session, long connection) {
	}

}
