package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceTable;
import io.quorumlock.log.Loggers;
import org.slf4j.Logger;

/**
 * Logs once if a {@code DataSource} leads transactions to a fence table that its cleanup
 * never sees. The cleanup has no tenant, so a router gives it the default database. Its
 * statements succeed there, on another table with the same name.
 * <p>
 * Each URL is checked once, and only if it is not that of the cleanup's own connection.
 * Any thread may record a use, and one thread at a time checks.
 */
final class RoutedTableDetector {

	private static final Logger logger = Loggers.get(FenceCleanup.class);

	private final Fence fence;

	/** The URLs whose tables the cleanup reaches. */
	private final Set<String> reached = ConcurrentHashMap.newKeySet();

	/** A table for each further URL. */
	private final Map<String, FenceTable> unchecked = new ConcurrentHashMap<>();

	private volatile boolean hasLogged;

	RoutedTableDetector(Fence fence) {
		this.fence = fence;
	}

	/** Records that a transaction has entered, and returns whether its URL is new. */
	boolean noteUse(FenceTable table) {
		// The latest table replaces an older one, as a restart changes its origin
		return !this.hasLogged && !this.reached.contains(table.url()) && this.unchecked.put(table.url(), table) == null;
	}

	boolean isPending() {
		return !this.hasLogged && !this.unchecked.isEmpty();
	}

	/** Checks the new URLs on a connection of the cleanup. */
	void check(Connection connection) throws SQLException {
		this.reached.add(String.valueOf(connection.getMetaData().getURL()));
		this.unchecked.keySet().removeAll(this.reached);
		for (FenceTable table : List.copyOf(this.unchecked.values())) {
			if (this.hasLogged) {
				return;
			}
			if (this.fence.reaches(connection, table)) {
				this.reached.add(table.url());
				this.unchecked.remove(table.url());
			}
			else {
				log(table);
			}
		}
	}

	private void log(FenceTable table) {
		this.hasLogged = true;
		this.unchecked.clear();
		logger.info("The library does not remove old rows from the fence table {} in the databases of your tenants, "
				+ "because the DataSource leads a connection without a tenant to another database. To keep these "
				+ "tables small, regularly delete the rows whose 'raised_at' is more than a week old",
				this.fence.describeTable(table.schema()));
	}

}
