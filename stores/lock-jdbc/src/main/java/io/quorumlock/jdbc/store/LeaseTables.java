package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * The tables in which a node stores leases. As a rule, each method is one statement in a
 * transaction of its own, and the statements of other instances run in between. Every
 * change therefore names the state on which it is based, and has no effect if that state
 * has changed.
 */
public interface LeaseTables {

	/** Returns the statements about the node as a whole. */
	NodeStatusTables status();

	/** Reads the clock, the incarnation, the row of a name and the sessions involved. */
	StoredState read(@Nullable String name, @Nullable SessionId session) throws SQLException;

	/**
	 * Reads the state for a release. A release grants nothing if nobody waits, so the
	 * check of the incarnation markers may be skipped in that case.
	 */
	default StoredState readForRelease(String name, SessionId session) throws SQLException {
		return read(name, session);
	}

	/**
	 * Reads the state of many names at once.
	 * @return a state for each name, in their order
	 */
	List<StoredState> readAll(List<String> names, @Nullable SessionId session) throws SQLException;

	/**
	 * Reads like {@link #readAll}, and adds the values that only a durable copy has.
	 * Operations that concern no value do not pay for that.
	 */
	default List<StoredState> readWithValues(List<String> names, @Nullable SessionId session) throws SQLException {
		return readAll(names, session);
	}

	/** Reads the names that have an owner, page by page. */
	NodeState.Page names(String cursor) throws SQLException;

	/** Reads a session, which may have expired. Returns {@code null} if it has no row. */
	@Nullable SessionRecord session(SessionId id) throws SQLException;

	/** Reads those of several sessions that have a row, in one statement. */
	Map<SessionId, SessionRecord> readSessions(List<SessionId> ids) throws SQLException;

	boolean listens(String replyChannel) throws SQLException;

	/**
	 * Reads the longest lease time from a table that survives crashes and failovers.
	 * @return milliseconds, {@code null} if the store has never been used
	 */
	@Nullable Long longestLeaseMillis() throws SQLException;

	/** Raises the longest lease time where it survives crashes and failovers. */
	void keepLongestLease(long millis) throws SQLException;

	/**
	 * Begins an incarnation, and writes its markers into the tables with grants and
	 * sessions, unless another instance has just done so.
	 * @param metadata its first metadata, or {@code null} if an older version has begun
	 * it
	 * @return whether it began
	 */
	boolean begin(@Nullable Incarnation former, Incarnation next, long longestLeaseMillis,
			@Nullable NodeMetadata metadata) throws SQLException;

	/**
	 * Writes the markers for an incarnation that version 0.2 has begun without markers.
	 * @return {@code false} if the incarnation is over, or had markers that were lost
	 */
	default boolean adopt(Incarnation incarnation) throws SQLException {
		return false;
	}

	/**
	 * Requires that changes reach the server that has answered a query.
	 * @param reader the {@link StoredState#process() server} that has answered
	 * @throws ReadWriteSplittingException if they reach another one
	 */
	default void requireWriter(String reader) throws SQLException {
	}

	/**
	 * Requires that the tables are not in the middle of a restore.
	 * @throws MissingKeysException if they lack their primary keys
	 */
	default void requireKeys() throws SQLException {
	}

	/**
	 * Continues an incarnation after a restart, if it is proven that nothing was lost.
	 */
	default boolean resume(Incarnation incarnation) throws SQLException {
		return false;
	}

	/**
	 * Returns the earliest time by which the present server is known to have started.
	 * @return the time by the clock of the database, in microseconds since the epoch
	 */
	default long restartedAt(long nowMicros) throws SQLException {
		return nowMicros;
	}

	/**
	 * Returns {@link #restartedAt} if the present server is proven to run in the place of
	 * the server on which an incarnation has begun. The two servers then never ran at the
	 * same time. Without that proof, the result is empty.
	 */
	default OptionalLong restartedInPlaceOf(Incarnation incarnation) throws SQLException {
		return OptionalLong.empty();
	}

	/**
	 * Returns whether this instance, or another that is still connected, has used the
	 * tables before. If such tables show no trace of use, they were emptied or dropped.
	 */
	default boolean wereUsed() throws SQLException {
		return false;
	}

	/**
	 * Returns whether the database was closed after all instances of the last incarnation
	 * had ended, so that no lease can be left.
	 */
	default boolean hasOutlivedInstances() throws SQLException {
		return false;
	}

	/**
	 * Adds a session. Returns {@code false} if its id is taken or its incarnation is
	 * over.
	 */
	boolean add(SessionId id, SessionRecord session) throws SQLException;

	/** Changes a session. Returns {@code false} if it has expired, ended or changed. */
	boolean change(SessionId id, SessionRecord former, SessionRecord next) throws SQLException;

	void remove(SessionId id) throws SQLException;

	/**
	 * Removes a session that has expired, or that began in another incarnation. Nobody
	 * can prolong it afterwards.
	 * @return {@code false} if there is none, or if it was prolonged after all
	 */
	boolean removeIfExpired(SessionId id, Incarnation incarnation) throws SQLException;

	/** Adds a row for a name that has none, without an owner. */
	void add(String name) throws SQLException;

	/** Adds a row without an owner for each of the sorted names that has none. */
	void addAll(List<String> names) throws SQLException;

	/**
	 * Changes the record of a name, and publishes the messages if that has worked.
	 * @param asker the session that must be alive, or {@code null} if none has to be
	 * @return {@code false} if the row has changed, or the asker is not alive
	 */
	boolean change(NameChange change, @Nullable Asker asker, List<NodeDecision.Message> messages) throws SQLException;

	/**
	 * Changes the records of many names, each under its own conditions.
	 * @param changes changes that leave the saved values as they are, in the order of
	 * their names, each name once
	 * @param asker who has to be alive for the changes that need it, {@code null} if none
	 * does
	 * @return the changes that are known to be stored; others may have been stored too
	 */
	List<NameChange> changeAll(List<NameChange> changes, @Nullable Asker asker) throws SQLException;

	/**
	 * Grants the names that are free, and releases the names that nobody waits for, in
	 * one statement if the database can do that.
	 * @param requests acquires and releases of one session, in the order of their names,
	 * each name once
	 * @return the requests that are left for the rules to decide. They include a request
	 * that took effect if its row has changed again since
	 */
	default List<Operation> acquireOrRelease(List<Operation> requests, long connection) throws SQLException {
		return requests;
	}

	/**
	 * Grants the names that are free, and reads the rows if any name is not, in one round
	 * trip if the database can do that.
	 * @param acquires requests as for {@link #acquireOrRelease}
	 * @return the state of each name, with the grants that were made, or an empty list if
	 * all are known to be granted
	 */
	default List<StoredState> acquireOrRead(List<Operation> acquires, long connection) throws SQLException {
		return acquireOrRelease(acquires, connection).isEmpty() ? List.of()
				: readAll(acquires.stream().map(Operation::name).toList(), acquires.get(0).session());
	}

	/**
	 * Saves values without reading their rows first, if the database can do that. The
	 * values of a name are saved only if their lease owns the name, and each is newer
	 * than the stored value of its key.
	 * @param saves the saves of one session, in the order of their names, each name once
	 * @return the names whose values were saved. The others are left for the rules to
	 * decide
	 */
	default Set<String> save(List<ValueSaves> saves, Asker asker) throws SQLException {
		return Set.of();
	}

	/** Publishes messages in their order. They are only hints, and may be lost. */
	void publish(List<NodeDecision.Message> messages) throws SQLException;

	/** A session that must be alive, and must not have used a later connection. */
	record Asker(SessionId session, long connection) {
	}

}
