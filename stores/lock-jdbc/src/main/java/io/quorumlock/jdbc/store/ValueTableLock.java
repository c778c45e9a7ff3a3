package io.quorumlock.jdbc.store;

import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.worker.PendingOperation;

/**
 * Refuses the requests for saved values while somebody has locked the table of
 * {@link DurableValueCopies} or their rows in it, so that the other requests of a batch
 * go on. Like {@link LockedRowTracker}, it lets an instance wait only once.
 */
public final class ValueTableLock {

	private static final String LOCKED_ROWS = """
			select name from lock_text where name = any(?::text[])
			except select name from (select name from lock_text where name = any(?::text[]) for update skip locked) t
			""";

	private final SqlRunner runner;

	private final ValueTableCheck table;

	private final Answer refusal;

	/** The names whose rows were locked at the last check, as they are stored. */
	private final Set<String> known = new HashSet<>();

	ValueTableLock(SqlRunner runner, ValueTableCheck table) {
		this.runner = runner;
		this.table = table;
		this.refusal = new Answer.Failed("the table " + runner.sql("lock_text") + " or a row in it is locked, so "
				+ "checkpoints and the state of jobs are unavailable: look for an open transaction or a maintenance "
				+ "command, such as VACUUM FULL, on that table");
	}

	/**
	 * Refuses the requests that would have to wait.
	 * @param hasTimedOut whether a statement for these requests has just timed out
	 */
	public void refuseBlocked(List<PendingOperation> requests, boolean hasTimedOut) throws SQLException {
		TableLockDetector lock = this.table.lock();
		if (!this.table.isUsable() || requests.stream().noneMatch(ValueTableLock::concernsValues)) {
			return;
		}
		if (hasTimedOut) {
			lock.suspect();
		}
		if (!lock.blocksWrites()) {
			refuseSavesOfLockedRows(requests, hasTimedOut);
			return;
		}
		boolean blocksReads = lock.blocksReads();
		for (PendingOperation request : requests) {
			if (blocksReads ? concernsValues(request) : isSave(request)) {
				request.answer(this.refusal);
			}
		}
	}

	private void refuseSavesOfLockedRows(List<PendingOperation> requests, boolean hasTimedOut) throws SQLException {
		if (!hasTimedOut && this.known.isEmpty()) {
			return;
		}
		Set<String> suspects = new HashSet<>(this.known);
		for (PendingOperation request : requests) {
			if (hasTimedOut && isSave(request)) {
				suspects.add(storedName(request));
			}
		}
		// Check twice: a save of another instance also locks a row, but hardly both times
		Set<String> locked = locked(locked(suspects));
		this.known.clear();
		this.known.addAll(locked);
		for (PendingOperation request : requests) {
			if (isSave(request) && locked.contains(storedName(request))) {
				request.answer(this.refusal);
			}
		}
	}

	private Set<String> locked(Set<String> names) throws SQLException {
		if (names.isEmpty()) {
			return names;
		}
		String[] values = names.toArray(String[]::new);
		return new HashSet<>(this.runner.prepare(LOCKED_ROWS, values, values).strings());
	}

	private String storedName(PendingOperation save) throws SQLException {
		return this.runner.column(((Operation.SaveValue) save.operation()).name());
	}

	private static boolean isSave(PendingOperation request) {
		return request.isOpen() && request.operation() instanceof Operation.SaveValue;
	}

	private static boolean concernsValues(PendingOperation request) {
		return request.isOpen() && NameRequests.concernsValues(request.operation());
	}

}
