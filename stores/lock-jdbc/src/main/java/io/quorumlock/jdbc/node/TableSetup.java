package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.ForeignTableException;
import io.quorumlock.jdbc.store.ForeignTableFinder;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.jdbc.store.StoredState;
import io.quorumlock.jdbc.store.TableLocation;
import io.quorumlock.jdbc.store.UnknownFormatException;
import io.quorumlock.jdbc.store.ValueTableCheck;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.connection.FailureLog;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Checks that a new connection can use the tables for locks, and creates those that are
 * missing. It first makes sure that the existing tables are ours.
 */
final class TableSetup {

	private static final Logger logger = Loggers.get(TableSetup.class);

	/** The tables without which no lock works. */
	static final List<String> ESSENTIAL = List.of("name", "session", "node", "usage");

	private final Connection connection;

	private final Dialect dialect;

	private final SqlLeaseTables tables;

	private final InstanceRows instances;

	private final JdbcNodeSettings settings;

	private final RestoreDetector restoreDetector;

	private final List<String> created = new ArrayList<>();

	/** The tables that belong to somebody else, without their prefix. */
	private List<String> foreign = List.of();

	TableSetup(Connection connection, Dialect dialect, SqlLeaseTables tables, JdbcNodeSettings settings,
			RestoreDetector restoreDetector) {
		this.connection = connection;
		this.dialect = dialect;
		this.tables = tables;
		this.instances = tables.instances();
		this.settings = settings;
		this.restoreDetector = restoreDetector;
	}

	/**
	 * Makes sure that the tables without which no lock works exist and can be used.
	 * @return what the tables say about the store as a whole
	 * @throws UnusableTablesException if an administrator has to run a script first
	 * @throws ForeignTableException if one of these tables is not ours
	 */
	StoredState requireTables() throws SQLException {
		try {
			requireOwnTables();
			return checkTables();
		}
		catch (SQLException ex) {
			if (DatabaseFailure.isForbidden(ex)) {
				throw advice().forbidden(ex);
			}
			if (DatabaseFailure.isReadOnly(ex)) {
				// A standby server cannot read the tables. If a change succeeds all the
				// same, it has reached another server
				this.tables.requireWriter("");
			}
			if (!Schema.isMissing(ex)) {
				throw ex;
			}
			this.restoreDetector.requireMayCreate(this.connection, this.dialect, "name");
			createTables(ex);
			return this.tables.read(null, null);
		}
	}

	private void requireOwnTables() throws SQLException {
		this.foreign = ForeignTableFinder.find(this.connection, this.dialect, this.settings.tablePrefix());
		for (String table : this.foreign) {
			if (ESSENTIAL.contains(table)) {
				throw new ForeignTableException(this.settings.tablePrefix() + table, null);
			}
		}
	}

	/** Warns of the foreign tables without which locks work. */
	void warnOfForeignTables() {
		String prefix = this.settings.tablePrefix();
		if (this.foreign.contains("fence")) {
			logger.warn("Transactions cannot be fenced, because {}", ForeignTableException.describe(prefix + "fence"));
		}
		if (this.foreign.contains("instance")) {
			logger.warn("Instances do not notice if one of them uses another store, because {}",
					ForeignTableException.describe(prefix + "instance"));
		}
	}

	boolean hasCreatedTables() {
		return !this.created.isEmpty();
	}

	private TableAdvice advice() {
		return new TableAdvice(this.connection, this.dialect, this.settings.tablePrefix(), this.foreign);
	}

	private StoredState checkTables() throws SQLException {
		StoredState state = this.tables.read(null, null);
		try {
			Long longestLease = this.tables.longestLeaseMillis();
			if (longestLease != null) {
				// Changes nothing, but fails if the database takes no writes
				this.tables.keepLongestLease(longestLease);
			}
			if (!this.foreign.contains("fence")) {
				this.tables.requireFence();
			}
		}
		catch (SQLException ex) {
			// A locked table exists, and held locks can be renewed without these two
			if (!DatabaseFailure.isLocked(ex)) {
				throw ex;
			}
		}
		return state;
	}

	private void createTables(SQLException missing) throws SQLException {
		String prefix = this.settings.tablePrefix();
		if (!this.settings.createTables()) {
			throw advice().missing("this application may not create them", missing);
		}
		List<String> absent = Schema.missingTables(this.connection, this.dialect, prefix);
		try {
			Schema.run(this.connection, Schema.scriptWithout(this.foreign, this.dialect, prefix));
			this.created.addAll(absent);
		}
		catch (SQLException ex) {
			if (DatabaseFailure.isReadOnly(ex) || DatabaseFailure.isOutage(ex) || DatabaseFailure.isLocked(ex)) {
				// No script helps on a replica, in an outage, or against a table lock
				throw ex;
			}
			try {
				// An instance that may create tables may just have done so
				checkTables();
			}
			catch (SQLException again) {
				throw advice().missing("the database does not create them: "
						+ String.valueOf(ex.getMessage()).lines().findFirst().orElse(""), ex);
			}
		}
	}

	/**
	 * Looks for the table of instances, which version 0.3 has added. Locks also work with
	 * the tables and privileges of an earlier version.
	 * @param isFirst whether this is the first connection, which reports a missing table
	 * @return whether the table can be used
	 * @throws UnknownFormatException if locks are kept in a format that this version does
	 * not know
	 */
	boolean findInstances(boolean isFirst, FailureLog failures) throws SQLException {
		if (this.foreign.contains("instance")) {
			return false;
		}
		String prefix = this.settings.tablePrefix();
		try {
			try {
				this.instances.requireKnownFormats();
			}
			catch (SQLException ex) {
				if (!Schema.isMissing(ex)) {
					throw ex;
				}
				this.restoreDetector.requireMayCreate(this.connection, this.dialect, "instance");
				if (!this.settings.createTables()) {
					throw ex;
				}
				Schema.run(this.connection, Schema.upgradeScript(this.dialect, prefix));
				this.created.add(prefix + "instance");
				this.tables.adopt();
			}
			this.instances.requireWritable();
			return true;
		}
		catch (UnknownFormatException | UnusableTablesException ex) {
			throw ex;
		}
		catch (SQLException ex) {
			// A table that is only locked must not switch off the comparison of stores
			if (DatabaseFailure.isOutage(ex) || DatabaseFailure.isLocked(ex)) {
				throw ex;
			}
			failures.failed(Level.DEBUG, "looking for the table of instances", ex);
			if (isFirst) {
				logger.info("The table of instances is missing, or this user may not use it. Locks work without it, "
						+ "but instances do not notice if one of them uses another store: run {} from the jar of "
						+ "lock-jdbc, and let this user read and write {}instance", Schema.upgradeFile(this.dialect),
						prefix);
			}
			return false;
		}
	}

	/**
	 * Looks for the table of logged values, which version 0.5 has added, and creates it
	 * if that does no harm.
	 */
	void findValues(ValueTableCheck table, FailureLog failures) throws SQLException {
		String name = this.settings.tablePrefix() + "text";
		if (table.check() == ValueTableCheck.State.MISSING && this.settings.createTables()) {
			try {
				table.create();
				this.created.add(name);
			}
			catch (SQLException ex) {
				failures.failed(Level.DEBUG, "creating the table for checkpoints and job state", ex);
			}
			table.check();
		}
	}

	/** Returns where the tables are, and logs those that this connection has created. */
	TableLocation finish() throws SQLException {
		TableLocation location = TableLocation.of(this.connection, this.dialect, this.settings.tablePrefix());
		String fence = this.settings.tablePrefix() + "fence";
		if (this.created.equals(List.of(fence)) && this.restoreDetector.hasUsed(fence)) {
			logger.warn(Schema.FENCE_CREATED_AGAIN, fence);
		}
		else if (!this.created.isEmpty()) {
			logger.info("Created {} {} for locks in {}", (this.created.size() > 1) ? "the tables" : "the table",
					String.join(", ", this.created), location.describe());
		}
		return location;
	}

}
