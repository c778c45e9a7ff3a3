package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.ConnectionName;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.spring.datasource.legacy.LegacyConnectionSettings;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.support.JdbcUtils;

/**
 * Provides the connections for locks, logged in like those of the application.
 * <p>
 * A connection for locks should not come from the pool: an exhausted pool would delay
 * renewals, and a pool treats a connection that is kept as a leak. But it must reach the
 * same tables as the application, with the same credentials and encryption. Copying the
 * pool's settings is not reliable, so {@link ConnectionSource} lets the pool's own code
 * open the connection, and borrows one only as a last resort. {@link TableSchema} then
 * switches the connection to the schema of the tables. Thread-safe.
 */
public final class LockConnections extends AbstractDataSource {

	private static final Logger log = Loggers.get(LockConnections.class);

	private final ConnectionSource source;

	/** A borrower of its own, so that its requests never hold up those for locks. */
	private final ConnectionBorrower probe;

	private final @Nullable String url;

	private final TableSchema schema;

	private final Duration timeout;

	/** Whether the connections stay open for a long time. */
	private final boolean areKept;

	/** Says why the latest connection was borrowed, and is otherwise empty. */
	private volatile String sourceRemark = "";

	/** The remarks that were last logged, or {@code null} before the first report. */
	private final AtomicReference<@Nullable String> reported = new AtomicReference<>();

	private LockConnections(DataSource dataSource, String prefix, RegisteredLockManager self, Duration timeout,
			boolean areKept) {
		DataSourceOrigin origin = DataSourceOrigin.of(dataSource);
		LegacyConnectionSettings legacy = legacySettings(dataSource);
		LegacyConnectionSettings named = (legacy != null) ? legacy : legacySettings(origin.dataSource());
		ConnectionBorrower borrower = new ConnectionBorrower(dataSource::getConnection);
		this.probe = new ConnectionBorrower(dataSource::getConnection);
		this.url = (named != null) ? named.url() : null;
		this.schema = new TableSchema(legacy, prefix, self,
				new ReferenceConnections(dataSource, borrower, timeout, areKept));
		this.timeout = timeout;
		this.areKept = areKept;
		this.source = new ConnectionSource(dataSource, borrower, prefix, timeout, areKept);
	}

	@SuppressWarnings("ReferenceEquality")
	private static @Nullable LegacyConnectionSettings legacySettings(DataSource dataSource) {
		return LegacyConnectionSettings.of(dataSource, (root) -> {
			DataSourceOrigin origin = DataSourceOrigin.of(dataSource);
			return origin.dataSource() == root
					&& (origin.kind() == DataSourceOrigin.Kind.UNPOOLED || (origin.kind() == DataSourceOrigin.Kind.POOL
							&& new ReflectiveObject(root).is(UnpooledConnectionOpeners.HIKARI)));
		});
	}

	/**
	 * Returns a source of connections for a node, which keeps them open and changes their
	 * session settings.
	 * @param prefix the prefix of the tables
	 * @param timeout how long to wait for the {@code DataSource}
	 */
	public static LockConnections toKeep(DataSource dataSource, String prefix, RegisteredLockManager self,
			Duration timeout) {
		return new LockConnections(dataSource, prefix, self, timeout, true);
	}

	/**
	 * Returns a source of connections that are closed after a few statements.
	 * @param prefix the prefix of the tables
	 * @param timeout how long to wait for the {@code DataSource}
	 */
	public static LockConnections forInspection(DataSource dataSource, String prefix, RegisteredLockManager self,
			Duration timeout) {
		return new LockConnections(dataSource, prefix, self, timeout, false);
	}

	/** The URL of the database, if it is known. It may contain secrets. */
	public @Nullable String url() {
		return this.url;
	}

	/**
	 * Returns the URL to which the {@code DataSource} now leads a thread without a
	 * tenant. The URL may contain secrets. It is empty if the {@code DataSource} cannot
	 * have switched to another database, or if it provides no connection soon.
	 */
	public Optional<String> urlAfterSwitch() {
		if (!this.source.mayHaveSwitched()) {
			return Optional.empty();
		}
		try (Connection borrowed = this.probe.borrow(ConnectionBorrower.BRIEFLY)) {
			return Optional.ofNullable(borrowed.getMetaData().getURL());
		}
		catch (SQLException | RuntimeException ex) {
			// The caller asks again later
			return Optional.empty();
		}
	}

	/**
	 * Returns what is unusual about the connections, to be appended to the log line at
	 * startup. Each sentence begins with a full stop. After this call, changes are
	 * logged.
	 */
	public String report() {
		String remarks = remarks();
		this.reported.set(remarks);
		return remarks;
	}

	private String remarks() {
		String remarks = this.sourceRemark;
		String choice = this.schema.remark();
		if (!choice.isEmpty()) {
			remarks += ". " + choice + "; 'lock.jdbc.table-prefix' can name a schema";
		}
		return remarks;
	}

	@Override
	public Connection getConnection() throws SQLException {
		ConnectionSource.Opened opened = this.source.open();
		this.sourceRemark = opened.remark();
		Connection connection = opened.connection();
		try {
			// Fail early on an unsupported database, whose driver may lack the next
			// methods
			Dialect.of(connection);
			connection.setAutoCommit(true);
			if (this.areKept) {
				connection.setNetworkTimeout(Runnable::run, (int) this.timeout.toMillis());
				if (!opened.isBorrowed()) {
					ConnectionName.give(connection);
				}
			}
			else {
				this.schema.forget();
			}
			this.schema.enter(connection, opened.reference());
		}
		catch (SQLException | RuntimeException ex) {
			JdbcUtils.closeConnection(connection);
			throw ex;
		}
		finally {
			opened.endComparison();
		}
		String remarks = remarks();
		String before = this.reported.getAndUpdate((text) -> (text != null) ? remarks : null);
		if (before != null && !before.equals(remarks)) {
			log.info("Locks: connected to the database{}", remarks.isEmpty() ? " outside of the pool" : remarks);
		}
		return connection;
	}

	@Override
	public Connection getConnection(String username, String password) {
		throw new UnsupportedOperationException();
	}

}
