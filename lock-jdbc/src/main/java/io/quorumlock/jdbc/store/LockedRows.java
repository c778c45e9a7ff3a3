package io.quorumlock.jdbc.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;

/**
 * The names whose rows an open transaction of somebody else has locked. All operations of
 * an instance share one connection, so it waits for such a row once, for a second, and
 * from then on only looks whether it is still locked.
 */
public final class LockedRows {

	public static final Answer REFUSAL = new Answer.Failed(
			"gave up waiting for a row or a table: look for an open transaction on the tables for locks");

	/** The least that MySQL takes. */
	static final int WAIT_SECONDS = 1;

	/**
	 * Those for a lock and for a statement in PostgreSQL, for a statement in MariaDB, for
	 * a lock in H2.
	 */
	private static final Set<String> TIMEOUTS = Set.of("55P03", "57014", "70100", "HYT00");

	private static final int MYSQL_LOCK_TIMEOUT = 1205;

	private static final int MAX_SUSPECTS = 10_000;

	private final SqlLeaseTables tables;

	private final Set<String> suspects = new HashSet<>();

	/** Releases that were refused are repeated together, and may be thousands. */
	private final Set<String> seenLocked = new HashSet<>();

	public LockedRows(SqlLeaseTables tables) {
		this.tables = tables;
	}

	public static boolean isTimeout(SQLException failure) {
		return TIMEOUTS.contains(String.valueOf(failure.getSQLState())) || failure.getErrorCode() == MYSQL_LOCK_TIMEOUT;
	}

	public void suspect(List<Operation> timedOut) {
		if (this.suspects.size() > MAX_SUSPECTS) {
			this.suspects.clear();
		}
		timedOut.stream().map(Operation::name).filter(Objects::nonNull).forEach(this.suspects::add);
	}

	/** What was seen of the rows may have changed since the last batch. */
	public void lookAgain() {
		this.seenLocked.clear();
	}

	/** Whether one of them would wait. */
	public boolean block(List<Operation> operations) throws SQLException {
		for (Operation operation : operations) {
			String name = operation.name();
			if (name != null && this.suspects.contains(name) && !(operation instanceof Operation.QueryOwner)) {
				if (this.seenLocked.contains(name)
						|| (!isFound(name, " for update skip locked") && isFound(name, ""))) {
					this.seenLocked.add(name);
					return true;
				}
				this.suspects.remove(name);
			}
		}
		return false;
	}

	private boolean isFound(String name, String locking) throws SQLException {
		try (ResultSet row = this.tables
			.prepare("select version from lock_name where name = ?" + locking, this.tables.column(name))
			.executeQuery()) {
			return row.next();
		}
	}

}
