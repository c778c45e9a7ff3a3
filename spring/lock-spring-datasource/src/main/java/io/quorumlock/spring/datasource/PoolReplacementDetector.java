package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import io.quorumlock.spring.boot.ForeignField;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the application has left the database of a connection for locks. The
 * connection must then end, or the locks would stay behind.
 * <p>
 * The application has left if it has closed the pool behind an unknown wrapper, and the
 * next pool leads to another database. Neither sign is enough alone. A router may choose
 * another pool just for a while. A pool is also closed at shutdown or for new settings,
 * and a new connection might then have to wait for a pool that is closed or exhausted.
 * <p>
 * Not thread-safe. Only the thread that uses the connection may call this class.
 */
final class PoolReplacementDetector {

	private final DataSource wrapper;

	private final LoginDetails login;

	private final Duration timeout;

	private DataSourceOrigin pool;

	private BooleanSupplier isPoolClosed;

	private boolean hasLeft;

	/**
	 * Creates a detector for the pool that has opened a connection.
	 * @param login the login of that connection
	 * @param timeout how long to wait for the database of the next pool
	 */
	PoolReplacementDetector(DataSource wrapper, DataSourceOrigin pool, LoginDetails login, Duration timeout) {
		this.wrapper = wrapper;
		this.login = login;
		this.timeout = timeout;
		this.pool = pool;
		this.isPoolClosed = closedTest(pool.dataSource());
	}

	/**
	 * Returns whether the application has left the database. While the pool is open, this
	 * only reads a flag. It connects once for each pool that follows with another URL.
	 */
	@SuppressWarnings("ReferenceEquality")
	boolean hasLeft() {
		if (!this.hasLeft && this.isPoolClosed.getAsBoolean()) {
			DataSourceOrigin next = DataSourceOrigin.anyPoolBehind(this.wrapper).orElse(this.pool);
			if (next.dataSource() != this.pool.dataSource()) {
				this.hasLeft = !hasSameUrl(next) && !reachesSameDatabase(next);
				this.pool = next;
				this.isPoolClosed = closedTest(next.dataSource());
			}
		}
		return this.hasLeft;
	}

	/**
	 * Returns whether the URL is unchanged. The caller then skips the login, which may be
	 * slow or be refused.
	 */
	private boolean hasSameUrl(DataSourceOrigin next) {
		String url = urlOf(next);
		return url != null && url.equals(urlOf(this.pool));
	}

	private static @Nullable String urlOf(DataSourceOrigin pool) {
		ReflectiveObject reflected = new ReflectiveObject(pool.dataSource());
		try {
			return reflected.text(reflected.has("getJdbcUrl") ? "getJdbcUrl" : "getUrl");
		}
		catch (SQLException | RuntimeException ex) {
			// This kind of pool gets its connections from another DataSource
			return null;
		}
	}

	private boolean reachesSameDatabase(DataSourceOrigin next) {
		try (Connection probe = new ConnectionBorrower(next.opener()).borrow(this.timeout)) {
			probe.setNetworkTimeout(Runnable::run, (int) this.timeout.toMillis());
			LoginDetails other = LoginDetails.of(probe);
			return other.server().equals(this.login.server()) && other.database().equals(this.login.database());
		}
		catch (SQLException | RuntimeException ex) {
			// Reconnecting is safe in either case, and reports a failure that lasts
			return false;
		}
	}

	@SuppressWarnings("ReferenceEquality")
	private static BooleanSupplier closedTest(DataSource pool) {
		ReflectiveObject reflected = new ReflectiveObject(pool);
		if (reflected.is(UnpooledConnectionOpeners.TOMCAT)) {
			// Tomcat restarts a closed pool on its next use, so a restart counts as
			// closed. The first start does not, although it may come later than this
			AtomicReference<@Nullable Object> first = new AtomicReference<>(ForeignField.TOMCAT_RUNNING.read(pool));
			return () -> {
				Object running = ForeignField.TOMCAT_RUNNING.read(pool);
				first.compareAndSet(null, running);
				return running == null || running != first.get();
			};
		}
		if (reflected.is(UnpooledConnectionOpeners.C3P0)) {
			return () -> Boolean.TRUE.equals(ForeignField.C3P0_CLOSED.read(pool, Boolean.class));
		}
		return reflected.flag("isClosed");
	}

}
