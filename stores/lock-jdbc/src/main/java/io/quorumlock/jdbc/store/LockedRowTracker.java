package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.worker.PendingOperation;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the names whose rows another open transaction has locked, inserted, changed or
 * deleted. All operations of an instance share one connection, so waiting for such a row
 * stalls them all. The instance therefore waits only once, and briefly. From then on, it
 * checks without waiting whether the row is still locked, and refuses the operations on
 * that name.
 */
public final class LockedRowTracker {

	public static final Answer REFUSAL = new Answer.Failed(
			"gave up waiting for a row or a table: look for an open transaction on the tables for locks");

	/**
	 * How long a statement waits for a lock. It is repeated if no row turns out to be
	 * locked, so a database that is merely slow fails nothing.
	 */
	static final int WAIT_MILLIS = 250;

	/**
	 * How long a statement waits where the limit is in seconds: MySQL, MariaDB and JDBC.
	 */
	static final int WAIT_SECONDS = 1;

	/**
	 * The SQL states of timeouts: for a lock and a statement in PostgreSQL, for a
	 * statement in MariaDB, and for a lock in H2.
	 */
	private static final Set<String> TIMEOUTS = Set.of("55P03", "57014", "70100", "HYT00");

	/**
	 * The error codes of MySQL for a wait that has ended, for {@code nowait}, and for a
	 * query that has reached its time limit.
	 */
	private static final Set<Integer> MYSQL_TIMEOUTS = Set.of(1205, 3572, 3024);

	private static final int CHANGED_SINCE_SNAPSHOT = 1020;

	private static final int MAX_KNOWN = 10_000;

	/**
	 * The most probes in one search: enough to isolate three open inserts in a full
	 * batch.
	 */
	private static final int MAX_PROBES = 50;

	/**
	 * How long a name in a locked gap is refused unchecked, because each check has to
	 * wait.
	 */
	private static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final SqlLeaseTables tables;

	private final LongSupplier nanos;

	/** The names that were locked at the last check, as they are stored. */
	private final Set<String> known = new HashSet<>();

	/** The names that were found in a locked gap, with the time at which they were. */
	private final Map<String, Long> inGaps = new HashMap<>();

	private int probesLeft;

	/**
	 * Creates the record of one connection.
	 * @param nanos a monotonic clock
	 */
	public LockedRowTracker(SqlLeaseTables tables, LongSupplier nanos) {
		this.tables = tables;
		this.nanos = nanos;
	}

	public static boolean isTimeout(SQLException failure) {
		return TIMEOUTS.contains(String.valueOf(failure.getSQLState()))
				|| MYSQL_TIMEOUTS.contains(failure.getErrorCode());
	}

	/**
	 * Returns whether the database has rolled back a transaction because of a deadlock or
	 * a conflict. MariaDB reports a conflict with a snapshot by its error code alone.
	 */
	public static boolean isConflict(SQLException failure) {
		return String.valueOf(failure.getSQLState()).startsWith("40")
				|| failure.getErrorCode() == CHANGED_SINCE_SNAPSHOT;
	}

	/** Refuses the requests on names that were locked before, and still are. */
	public void refuseKnown(List<PendingOperation> requests) throws SQLException {
		if (!this.inGaps.isEmpty()) {
			long now = this.nanos.getAsLong();
			this.inGaps.values().removeIf((foundAt) -> now - foundAt > GAP_NANOS);
			refuse(requests, this.inGaps.keySet());
		}
		if (!this.known.isEmpty()) {
			List<String> suspects = names(requests).stream().filter(this.known::contains).toList();
			Set<String> locked = locked(suspects);
			suspects.forEach(this.known::remove);
			this.known.addAll(locked);
			refuse(requests, locked);
		}
	}

	/**
	 * Finds the locked rows after a statement has timed out, and refuses their requests.
	 */
	public void refuseLocked(List<PendingOperation> requests) throws SQLException {
		List<String> names = names(requests);
		// Check twice: a statement of another instance also locks a row, but hardly both
		// times
		Set<String> locked = locked(List.copyOf(locked(names)));
		if (this.known.size() > MAX_KNOWN) {
			this.known.clear();
		}
		this.known.addAll(locked);
		refuse(requests, (locked.isEmpty() && !names.isEmpty()) ? findGap(names) : locked);
	}

	private Set<String> findGap(List<String> names) throws SQLException {
		List<String> withoutRow = new ArrayList<>(names);
		withoutRow.removeAll(this.tables.batches.present(names));
		if (!withoutRow.isEmpty()) {
			for (String name : this.tables.batches.inLockedGap(withoutRow)) {
				this.inGaps.put(name, this.nanos.getAsLong());
			}
		}
		return this.inGaps.keySet();
	}

	private void refuse(List<PendingOperation> requests, Set<String> locked) throws SQLException {
		for (PendingOperation request : requests) {
			String name = nameToWrite(request);
			if (name != null && locked.contains(name)) {
				request.answer(REFUSAL);
			}
		}
	}

	private List<String> names(List<PendingOperation> requests) throws SQLException {
		SortedSet<String> names = new TreeSet<>();
		for (PendingOperation request : requests) {
			String name = nameToWrite(request);
			if (name != null) {
				names.add(name);
			}
		}
		return List.copyOf(names);
	}

	/** Returns the stored name whose row an open request may write, if there is one. */
	private @Nullable String nameToWrite(PendingOperation request) throws SQLException {
		Operation operation = request.operation();
		String name = operation.name();
		boolean onlyReads = operation instanceof Operation.QueryOwner || operation instanceof Operation.QueryValue;
		return (name != null && request.isOpen() && !onlyReads) ? this.tables.runner.column(name) : null;
	}

	/** Returns those of the names for which a statement would have to wait now. */
	private Set<String> locked(List<String> names) throws SQLException {
		Set<String> locked = new TreeSet<>();
		List<String> others = new ArrayList<>(names);
		if (!others.isEmpty()) {
			others.removeAll(this.tables.batches.unlocked(others));
		}
		if (!others.isEmpty()) {
			Set<String> present = this.tables.batches.present(others);
			others.stream().filter(present::contains).forEach(locked::add);
			others.removeAll(present);
		}
		if (!others.isEmpty()) {
			this.probesLeft = MAX_PROBES;
			findInserts(others, locked);
		}
		return locked;
	}

	/**
	 * Finds the names that another transaction is inserting. A probe tells only whether
	 * any of its names is affected, so the search halves the list.
	 */
	private void findInserts(List<String> names, Set<String> locked) throws SQLException {
		try {
			this.probesLeft--;
			this.tables.batches.probeInserts(names);
			return;
		}
		catch (SQLException ex) {
			if (!isTimeout(ex)) {
				throw ex;
			}
		}
		if (names.size() == 1 || this.probesLeft <= 0) {
			locked.addAll(names);
			return;
		}
		findInserts(names.subList(0, names.size() / 2), locked);
		findInserts(names.subList(names.size() / 2, names.size()), locked);
	}

}
