package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.ForeignTableException;
import io.quorumlock.jdbc.store.PlainSql;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.sql.ConnectionUrls;
import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link Fence} for databases that have no {@link Dialect}. It decides
 * whether such a database can be fenced, and creates its {@link PortableTable}.
 * Transactions enter that table through a {@link PortableFenceCheck}, and a
 * {@link PortableSweep} deletes its old rows. Thread-safe.
 */
public final class PortableFence {

	private final Predicate<Connection> mayCreateTable;

	/** Whether each HSQLDB database locks rows instead of tables, by its URL. */
	private final Map<String, Boolean> locksRows = new ConcurrentHashMap<>();

	/**
	 * Creates the fence for the databases that have no dialect.
	 * @param mayCreateTable whether a missing table is created in a connection's database
	 */
	public PortableFence(Predicate<Connection> mayCreateTable) {
		this.mayCreateTable = mayCreateTable;
	}

	/**
	 * Returns whether a database gets this fence instead of the statements of a dialect.
	 */
	public boolean serves(Connection connection) throws SQLException {
		return Dialect.find(connection).isEmpty();
	}

	/**
	 * Returns why a database cannot be fenced, as a part of a sentence, or {@code null}
	 * if it can. Without row locks, the transactions under all locks would take turns,
	 * and an inner transaction under another lock would wait for the outer one forever.
	 */
	public @Nullable String obstacleIn(Connection connection) throws SQLException {
		if (!serves(connection)) {
			return null;
		}
		DatabaseMetaData database = connection.getMetaData();
		if ("SQLite".equals(database.getDatabaseProductName())) {
			return "SQLite locks the whole database for each transaction that writes";
		}
		if (PortableVendor.of(connection) == PortableVendor.HSQLDB && !locksRows(connection)) {
			return "HSQLDB locks whole tables unless the database is in the mode MVCC ('hsqldb.tx=mvcc')";
		}
		return database.supportsTransactions() ? null : database.getDatabaseProductName() + " has no transactions";
	}

	private boolean locksRows(Connection connection) throws SQLException {
		String url = ConnectionUrls.of(connection);
		Boolean known = this.locksRows.get(url);
		if (known == null) {
			known = PlainSql.queryRow(connection, "values (transaction_control())",
					(row) -> "MVCC".equals(row.getString(1)));
			this.locksRows.put(url, known);
		}
		return known;
	}

	/** Returns whether the settings allow tables to be created in a database. */
	boolean mayCreateTable(Connection connection) {
		return this.mayCreateTable.test(connection);
	}

	/** Returns whether the driver is known to be unable to end a wait for a row. */
	public static boolean ignoresWaitTime(Connection connection) throws SQLException {
		return PortableVendor.of(connection).waitLimit() == PortableVendor.WaitLimit.SERVER;
	}

	/**
	 * Creates the table if it is missing and that is allowed. Few products have
	 * {@code if not exists}, so a failure counts only if the table is still missing.
	 * @throws UnreachableFenceException if there is no table afterwards
	 */
	void createTable(Connection connection, String prefix, int seconds) throws SQLException {
		PortableTable table = new PortableTable(connection, prefix, () -> seconds);
		try {
			table.require();
		}
		catch (UnreachableFenceException missing) {
			FenceSetupCommits.rollBack(connection);
			if (table.exists()) {
				throw new ForeignTableException(table.name(), missing);
			}
			if (!mayCreateTable(connection)) {
				throw missing;
			}
			try {
				Schema.run(connection, Schema.fenceScript(PortableVendor.of(connection).suffix(), prefix));
				FenceSetupCommits.commit(connection);
			}
			catch (SQLException refused) {
				FenceSetupCommits.rollBack(connection);
				if (!table.exists()) {
					missing.addSuppressed(refused);
					throw missing;
				}
			}
		}
	}

}
