package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.sql.DataSource;

import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.jdbc.support.JdbcUtils;

/**
 * Provides the connections of the portable store, with nothing but JDBC. As in
 * {@link LockConnections}, the code of a known pool opens a connection outside of the
 * pool. In all other cases, the store borrows a connection for each request. Thread-safe.
 */
public final class PortableConnections {

	private static final Logger logger = Loggers.get(PortableConnections.class);

	private final DataSource dataSource;

	private final AtomicBoolean borrows = new AtomicBoolean();

	private volatile @Nullable Source source;

	public PortableConnections(DataSource dataSource) {
		this.dataSource = dataSource;
	}

	/**
	 * Opens or borrows a connection. The call may block without a limit. The calling
	 * thread must have no transaction and no tenant.
	 */
	public Opened open() throws SQLException {
		if (this.borrows.get()) {
			return new Opened(this.dataSource.getConnection(), false);
		}
		Source current = currentSource();
		return switch (current.origin().kind()) {
			case UNPOOLED, SINGLE -> new Opened(current.opener().open(), true);
			case POOL -> besidePool(current);
			case UNKNOWN ->
				borrowFromNowOn(this.dataSource.getConnection(), current.origin().name() + " is not a known pool");
		};
	}

	/** An application may replace the pool behind a wrapper to change its credentials. */
	@SuppressWarnings("ReferenceEquality")
	private Source currentSource() {
		DataSourceOrigin origin = DataSourceOrigin.of(this.dataSource);
		Source current = this.source;
		if (current == null || current.origin().dataSource() != origin.dataSource()) {
			current = new Source(origin, origin.opener(), new AtomicBoolean());
			this.source = current;
		}
		return current;
	}

	private Opened besidePool(Source pool) throws SQLException {
		Connection own;
		try {
			own = pool.opener().open();
		}
		catch (RuntimeException ex) {
			return borrowFromNowOn(this.dataSource.getConnection(),
					pool.origin().name() + " cannot open a connection outside of the pool in this configuration");
		}
		// Only the first connection is compared, so that an exhausted pool delays no
		// renewal
		if (pool.isConfirmed().get()) {
			return new Opened(own, true);
		}
		Connection borrowed = null;
		try {
			borrowed = this.dataSource.getConnection();
			if (!loginOf(own).equals(loginOf(borrowed))) {
				JdbcUtils.closeConnection(own);
				return borrowFromNowOn(borrowed, "a connection outside of the pool has another user or schema");
			}
		}
		catch (SQLException | RuntimeException ex) {
			JdbcUtils.closeConnection(own);
			JdbcUtils.closeConnection(borrowed);
			throw ex;
		}
		JdbcUtils.closeConnection(borrowed);
		pool.isConfirmed().set(true);
		return new Opened(own, true);
	}

	private static List<@Nullable String> loginOf(Connection connection) throws SQLException {
		DatabaseMetaData metaData = connection.getMetaData();
		List<@Nullable String> login = Arrays.asList(metaData.getUserName(), connection.getCatalog(),
				schemaOf(connection));
		if (!connection.getAutoCommit()) {
			// Some drivers ask the server, and refuse to close a connection in a
			// transaction
			connection.rollback();
		}
		return login;
	}

	private static @Nullable String schemaOf(Connection connection) throws SQLException {
		try {
			return connection.getSchema();
		}
		catch (SQLFeatureNotSupportedException | AbstractMethodError ex) {
			return null;
		}
	}

	private Opened borrowFromNowOn(Connection borrowed, String reason) {
		if (this.borrows.compareAndSet(false, true)) {
			logger
				.warn("The portable JDBC store borrows a connection from the DataSource for each request, because {}. "
						+ "While the pool is exhausted, no lock can be acquired or renewed. Set 'lock.jdbc.url', "
						+ "'lock.jdbc.username' and 'lock.jdbc.password' to give the locks a connection of their own",
						reason);
		}
		return new Opened(borrowed, false);
	}

	/**
	 * A connection for locks.
	 *
	 * @param isOwn whether the connection belongs to no pool, and may be kept
	 */
	public record Opened(Connection connection, boolean isOwn) {
	}

	/**
	 * Where the connections come from.
	 *
	 * @param isConfirmed whether a connection outside of the pool has matched one from it
	 */
	private record Source(DataSourceOrigin origin, PhysicalConnectionOpener opener, AtomicBoolean isConfirmed) {
	}

}
