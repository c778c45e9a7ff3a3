package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceSetupCommits;
import io.quorumlock.jdbc.fence.FenceSetupCommits.Work;
import io.quorumlock.jdbc.fence.FenceSweep;
import io.quorumlock.jdbc.fence.FenceTables;
import io.quorumlock.jdbc.fence.PortableFence;
import io.quorumlock.jdbc.fence.SharedFenceTable;
import io.quorumlock.jdbc.fence.UnreachableFenceException;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Knows which databases are fenced, and looks after their fence tables: it creates them,
 * remembers where they are, has the {@link FenceCleanup} remove their old rows, and
 * starts a {@link FenceTableRepair} if one may have been dropped. By default, only the
 * {@code DataSource} of the locks is fenced, which {@link DataSourceIdentity} recognizes
 * behind proxies. Thread-safe.
 */
final class FencedDatabases {

	private static final Logger logger = Loggers.get(TransactionFence.class);

	private final Fence fence;

	/** Whether the application has set {@code lock.fence-wait-time}. */
	private final boolean hasWaitTime;

	/** The only database to fence, or {@code null} to fence all databases. */
	private final @Nullable DataSource only;

	private final FenceCleanup cleanup;

	private final Ticker ticker;

	private final Map<DataSource, FenceTableRepair> repairs = new ConcurrentHashMap<>();

	private final UnfencedTransactionWarnings unfenced;

	/** The beans that were prepared at startup, which may be proxies. */
	private final List<DataSource> beans = new CopyOnWriteArrayList<>();

	private final LockTableLocator locks;

	/** Where each database had its table at startup, before any tenant was chosen. */
	private final Map<DataSource, String> schemaAtStartup = new ConcurrentHashMap<>();

	private final Map<DataSource, FenceTables> tables = new ConcurrentHashMap<>();

	/** The pools whose databases are known to have the table. */
	private final Set<DataSource> prepared = Collections
		.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	/** The pools whose databases were found at startup to be impossible to fence. */
	private final Set<DataSource> unfenceable = Collections
		.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	FencedDatabases(Fence fence, @Nullable DataSource only, LockTableLocator locks, Ticker ticker,
			UnfencedTransactionWarnings unfenced, boolean hasWaitTime) {
		this.hasWaitTime = hasWaitTime;
		this.fence = fence;
		this.only = only;
		this.locks = locks;
		this.ticker = ticker;
		this.unfenced = unfenced;
		this.cleanup = new FenceCleanup(fence, ticker, this::sharedSchema);
		if (only != null) {
			this.cleanup.add(only);
		}
	}

	FenceCleanup cleanup() {
		return this.cleanup;
	}

	/** Returns whether a database is fenced. */
	boolean covers(DataSource dataSource) {
		if (this.only == null) {
			return this.unfenceable.isEmpty() || !this.unfenceable.contains(DataSourceIdentity.target(dataSource));
		}
		return DataSourceIdentity.matches(this.only, dataSource) && !(dataSource instanceof AbstractRoutingDataSource);
	}

	/**
	 * Returns whether the database of a connection cannot be fenced, and warns once if
	 * so. Each transaction asks, because a router may lead to different products.
	 */
	boolean hasObstacle(Connection connection) throws SQLException {
		String obstacle = this.fence.portable().obstacleIn(connection);
		if (obstacle != null) {
			this.unfenced.onObstacle(obstacle);
		}
		return obstacle != null;
	}

	/** Returns whether a database is fenced, and warns once if it is not. */
	boolean isFenced(DataSource dataSource) {
		if (this.only == null || covers(dataSource)) {
			return true;
		}
		if (DataSourceIdentity.matches(this.only, dataSource)) {
			this.unfenced.onRouter();
		}
		else {
			this.unfenced.onOther(dataSource);
		}
		return false;
	}

	/**
	 * Returns whether a transaction that has failed to enter may go on, and warns once if
	 * so. A router that is not Spring's shows itself only when it leads a transaction to
	 * another database. That database need not have the fence table, unless the
	 * application has asked for fencing.
	 */
	boolean mayGoUnfenced(DataSource dataSource, Connection connection, SQLException failure) {
		// Without a cause, no statement has failed, and the transaction is still usable
		if (this.only == null || !(failure instanceof UnreachableFenceException) || failure.getCause() != null
				|| DataSourceIdentity.target(dataSource) instanceof AbstractRoutingDataSource) {
			return false;
		}
		try {
			if (this.locks.isLeftBy(connection)) {
				this.unfenced.onOtherDatabase(String.valueOf(failure.getMessage()));
				return true;
			}
		}
		catch (SQLException ex) {
			failure.addSuppressed(ex);
		}
		return false;
	}

	/**
	 * Starts a repair if a transaction has failed for want of a table that has existed.
	 */
	void noteFailure(DataSource bean, SQLException failure) {
		DataSource target = DataSourceIdentity.target(bean);
		// A repair on the only connection would commit a transaction of the application
		if (FenceSweep.isUnreachable(failure) && (isOfLocks(bean) || this.prepared.contains(target))
				&& !(target instanceof SingleConnectionDataSource)) {
			this.repairs
				.computeIfAbsent(bean,
						(key) -> new FenceTableRepair(key, new RepairTarget(key), this.ticker, this.cleanup::scheduler))
				.wake();
		}
	}

	private boolean isOfLocks(DataSource bean) {
		return this.only != null || this.locks.schemaIn(bean) != null;
	}

	/** Describes each table that is known to be missing. */
	List<String> problems() {
		return this.repairs.values().stream().flatMap((each) -> Stream.ofNullable(each.problem())).toList();
	}

	/** Creates the table at startup, and remembers its schema for all tenants. */
	void prepare(DataSource dataSource) throws SQLException {
		this.beans.add(dataSource);
		withConnection(dataSource, (connection) -> {
			if (hasObstacle(connection)) {
				this.unfenceable.add(DataSourceIdentity.target(dataSource));
				return;
			}
			if (PortableFence.ignoresWaitTime(connection)) {
				logger.atLevel(this.hasWaitTime ? Level.WARN : Level.INFO)
					.log("'lock.fence-wait-time' has no effect on Derby, whose driver cannot end a wait for a row. "
							+ "Set Derby's property 'derby.locks.waitTimeout' instead, which is 60 seconds by default");
			}
			this.fence.createTable(connection);
			String schema = this.fence.schemaOfTable(connection);
			if (schema != null) {
				this.schemaAtStartup.put(dataSource, schema);
			}
		});
		if (this.unfenceable.contains(DataSourceIdentity.target(dataSource))) {
			return;
		}
		this.prepared.add(DataSourceIdentity.target(dataSource));
		if (this.locks.schemaIn(dataSource) != null) {
			cleanAfterStart(dataSource);
		}
	}

	void cleanAfterStart(DataSource dataSource) {
		if (!this.unfenceable.contains(DataSourceIdentity.target(dataSource))) {
			this.cleanup.add(beanOf(dataSource));
		}
	}

	/**
	 * Keeps the tokens of a transaction. The portable fence has committed them already.
	 */
	void rollBackTheRest(Connection connection) throws SQLException {
		if (!this.fence.portable().serves(connection)) {
			Fence.rollBackTheRest(connection);
		}
	}

	static void withConnection(DataSource dataSource, Work work) throws SQLException {
		try (Connection connection = dataSource.getConnection()) {
			FenceSetupCommits.around(connection, work);
		}
	}

	/**
	 * Returns the bean that stands for the database of a transaction. All proxies of a
	 * pool yield the same bean, and so do all targets of a scoped proxy.
	 */
	DataSource beanOf(DataSource bound) {
		return (this.only != null) ? this.only
				: this.beans.stream()
					.filter((bean) -> DataSourceIdentity.matches(bean, bound))
					.findFirst()
					.orElse(bound);
	}

	FenceTables tablesOf(DataSource bean) {
		return this.tables.computeIfAbsent(bean, (key) -> new FenceTables(this.fence, () -> sharedSchema(key)));
	}

	private @Nullable String sharedSchema(DataSource dataSource) {
		String schema = this.locks.schemaIn(dataSource);
		return (schema != null) ? schema : this.schemaAtStartup.get(dataSource);
	}

	/**
	 * Creates the table if that has not happened at startup. It uses the connection of
	 * the new transaction, because the pool may have no second connection.
	 */
	void prepare(DataSource dataSource, Connection connection) throws SQLException {
		if (this.only != null) {
			return;
		}
		DataSource target = DataSourceIdentity.target(dataSource);
		if (!this.prepared.contains(target)) {
			if (this.locks.schemaIn(dataSource) == null) {
				FenceSetupCommits.around(connection, this.fence::createTable);
			}
			this.prepared.add(target);
		}
	}

	/** The table that a bean has had at startup. */
	private final class RepairTarget implements FenceTableRepair.Target {

		private final DataSource bean;

		RepairTarget(DataSource bean) {
			this.bean = bean;
		}

		@Override
		public String name() {
			return FencedDatabases.this.fence.describeTable(sharedSchema(this.bean));
		}

		@Override
		public SharedFenceTable on(Connection connection) throws SQLException {
			return new SharedFenceTable(FencedDatabases.this.fence, connection, sharedSchema(this.bean),
					isOfLocks(this.bean));
		}

		@Override
		public void isBack() {
			// Otherwise each transaction would look its tables up from now on
			FencedDatabases.this.tables.remove(this.bean);
		}

	}

}
