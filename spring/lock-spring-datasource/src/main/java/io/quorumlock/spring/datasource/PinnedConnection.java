package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.boot.ForeignField;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Sets a borrowed connection aside, so that the library can keep it for a long time.
 * There is a subclass for each known pool. The pool does not report the connection as a
 * leak, may open another connection in its place, and never hands it out again.
 * Statements go directly to the driver, so that the pool logs no warning if they fail.
 * <p>
 * This is the last resort of {@link ConnectionSource}, for example if a wrapper hides its
 * pool or sets a role, or if c3p0 has a customizer. Without it, a small pool would
 * starve, and a pool that removes abandoned connections would end the connection for
 * locks.
 */
abstract class PinnedConnection {

	private static final Logger logger = Loggers.get(PinnedConnection.class);

	static final String C3P0_LISTENER = "com.mchange.v2.c3p0.impl.C3P0PooledConnectionPool$ConnectionEventListenerImpl";

	/** The known pools, by the class of the handle that a pool gives to its callers. */
	private static final Map<String, Function<ReflectiveObject, PinnedConnection>> POOLS = Map.of(
			"com.zaxxer.hikari.pool.ProxyConnection", Hikari::new, "org.apache.tomcat.jdbc.pool.ProxyConnection",
			Tomcat::new, "org.apache.commons.dbcp2.PoolableConnection", Dbcp2::new,
			"com.mchange.v2.c3p0.C3P0ProxyConnection", C3p0::new, "com.alibaba.druid.pool.DruidPooledConnection",
			Druid::new);

	final ReflectiveObject handle;

	PinnedConnection(ReflectiveObject handle) {
		this.handle = handle;
	}

	static Set<String> types() {
		return POOLS.keySet();
	}

	/**
	 * Sets a connection aside.
	 * @param prompt makes the pool serve the callers that were waiting before it has
	 * grown
	 * @return a view that ends the physical connection when it is closed, or {@code null}
	 * if the pool is not known
	 */
	@SuppressWarnings("ReferenceEquality")
	static @Nullable Connection keep(Connection borrowed, Runnable prompt) {
		try {
			PinnedConnection pinned = of(borrowed);
			if (pinned != null) {
				Connection physical = pinned.physical();
				return (borrowed.unwrap(physical.getClass()) == physical) ? pinned.keep(borrowed, physical, prompt)
						: null;
			}
		}
		catch (SQLException | RuntimeException ex) {
			ReflectiveObject.warnIfMissing(ex, ForeignField.PINNING_LOSS);
			logger.debug("This version of the pool cannot set a connection aside: {}", ex.getClass().getName());
		}
		return null;
	}

	/** Makes a known pool drop a broken connection when it is closed next. */
	static void discard(Connection broken) {
		try {
			PinnedConnection pinned = of(broken);
			if (pinned != null) {
				pinned.discard();
			}
			else {
				AgroalConnections.abort(broken);
			}
		}
		catch (SQLException | RuntimeException ex) {
			// The pool has noticed the failure, and has already dropped the connection
		}
	}

	/**
	 * Returns a quick test of whether the pool would have aborted a connection if it had
	 * been kept, or {@code null} if the pool is not known. Only HikariCP aborts it, when
	 * the pool is closed. The test still works after the connection has been returned.
	 */
	static @Nullable BooleanSupplier abortedByPool(Connection borrowed) {
		try {
			PinnedConnection pinned = of(borrowed);
			BooleanSupplier isAborted = (pinned != null) ? pinned.abortedByPool() : null;
			// The first call fails if this version of the pool lacks the member
			return (isAborted != null && !isAborted.getAsBoolean()) ? isAborted : null;
		}
		catch (RuntimeException ex) {
			return null;
		}
	}

	private static @Nullable PinnedConnection of(Connection borrowed) {
		ReflectiveObject handle = PoolHandles.find(borrowed, POOLS.keySet());
		for (Map.Entry<String, Function<ReflectiveObject, PinnedConnection>> pool : POOLS.entrySet()) {
			if (handle != null && handle.is(pool.getKey())) {
				return pool.getValue().apply(handle);
			}
		}
		return null;
	}

	private Connection keep(Connection borrowed, Connection physical, Runnable prompt) throws SQLException {
		exempt();
		grow(1);
		if (waiting() > 0) {
			prompt.run();
		}
		return ReleasingConnection.of(physical, () -> {
			try (physical; borrowed) {
				discard();
			}
			finally {
				grow(-1);
			}
		});
	}

	private void grow(int change) throws SQLException {
		synchronized (PinnedConnection.class) {
			int size = size();
			// Other values mean that there is no limit
			if (size > 0 && size < Integer.MAX_VALUE && size + change > 0) {
				resize(size + change);
			}
		}
	}

	BooleanSupplier abortedByPool() {
		return () -> false;
	}

	abstract Connection physical() throws SQLException;

	/** Keeps the pool from reporting or removing the connection as a leak. */
	abstract void exempt() throws SQLException;

	/** Makes the pool drop the connection when it is closed next. */
	abstract void discard() throws SQLException;

	/**
	 * How many callers wait for a connection, and would not notice that the pool has
	 * grown.
	 */
	abstract int waiting() throws SQLException;

	abstract int size() throws SQLException;

	abstract void resize(int size) throws SQLException;

	private static final class Hikari extends PinnedConnection {

		private static final int SHUT_DOWN = 2;

		private final ReflectiveObject entry;

		private final ReflectiveObject pool;

		Hikari(ReflectiveObject handle) {
			super(handle);
			this.entry = handle.field(ForeignField.HIKARI_ENTRY);
			this.pool = this.entry.field(ForeignField.HIKARI_POOL);
		}

		@Override
		BooleanSupplier abortedByPool() {
			return () -> this.pool.field(ForeignField.HIKARI_STATE).as(Integer.class) == SHUT_DOWN;
		}

		@Override
		Connection physical() {
			return this.handle.field(ForeignField.HIKARI_PHYSICAL).as(Connection.class);
		}

		@Override
		void exempt() throws SQLException {
			this.handle.call("cancelLeakTask");
		}

		@Override
		void discard() throws SQLException {
			this.entry.call("markEvicted");
		}

		@Override
		int waiting() throws SQLException {
			return this.pool.get("getThreadsAwaitingConnection").as(Integer.class);
		}

		@Override
		int size() throws SQLException {
			return this.pool.field(ForeignField.HIKARI_CONFIG).get("getMaximumPoolSize").as(Integer.class);
		}

		@Override
		void resize(int size) throws SQLException {
			this.pool.field(ForeignField.HIKARI_CONFIG).call("setMaximumPoolSize", size);
		}

	}

	private static final class Tomcat extends PinnedConnection {

		private final ReflectiveObject entry;

		private final ReflectiveObject pool;

		Tomcat(ReflectiveObject handle) {
			super(handle);
			this.pool = handle.field(ForeignField.TOMCAT_POOL);
			this.entry = handle.field(ForeignField.TOMCAT_ENTRY);
		}

		@Override
		Connection physical() throws SQLException {
			return this.entry.get("getConnection").as(Connection.class);
		}

		@Override
		void exempt() throws SQLException {
			this.entry.call("setTimestamp", Long.MAX_VALUE);
		}

		@Override
		void discard() throws SQLException {
			this.entry.call("setDiscarded", true);
		}

		@Override
		int waiting() throws SQLException {
			return this.pool.get("getWaitCount").as(Integer.class);
		}

		@Override
		int size() throws SQLException {
			return this.entry.get("getPoolProperties").get("getMaxActive").as(Integer.class);
		}

		@Override
		void resize(int size) throws SQLException {
			this.entry.get("getPoolProperties").call("setMaxActive", size);
		}

	}

	private static final class Dbcp2 extends PinnedConnection {

		Dbcp2(ReflectiveObject handle) {
			super(handle);
		}

		@Override
		Connection physical() throws SQLException {
			return this.handle.get("getInnermostDelegateInternal").as(Connection.class);
		}

		@Override
		void exempt() throws SQLException {
			this.handle.call("setLastUsed", Instant.ofEpochMilli(Long.MAX_VALUE));
		}

		@Override
		void discard() throws SQLException {
			physical().close();
		}

		@Override
		int waiting() throws SQLException {
			return this.handle.field(ForeignField.DBCP2_POOL).get("getNumWaiters").as(Integer.class);
		}

		@Override
		int size() throws SQLException {
			return this.handle.field(ForeignField.DBCP2_POOL).get("getMaxTotal").as(Integer.class);
		}

		@Override
		void resize(int size) throws SQLException {
			this.handle.field(ForeignField.DBCP2_POOL).call("setMaxTotal", size);
		}

	}

	/**
	 * A pinned connection of c3p0, whose size need not change. A connection that is
	 * marked as broken does not count for the pool or its timeouts, and is destroyed when
	 * it is returned.
	 */
	private static final class C3p0 extends PinnedConnection {

		private final ReflectiveObject entry;

		private final ReflectiveObject pool;

		C3p0(ReflectiveObject handle) {
			super(handle);
			this.entry = handle.field(ForeignField.C3P0_ENTRY);
			Collection<?> listeners = this.entry.field(ForeignField.C3P0_EVENTS)
				.field(ForeignField.C3P0_LISTENERS)
				.as(Collection.class);
			this.pool = listeners.stream()
				.map(ReflectiveObject::new)
				.filter((listener) -> listener.is(C3P0_LISTENER))
				.findFirst()
				.orElseThrow()
				.field(ForeignField.C3P0_POOL)
				.field(ForeignField.C3P0_RESOURCES);
		}

		@Override
		Connection physical() {
			return this.handle.field(ForeignField.C3P0_PHYSICAL).as(Connection.class);
		}

		@Override
		void exempt() throws SQLException {
			this.pool.call("markBroken", this.entry.target());
		}

		@Override
		void discard() {
		}

		@Override
		int waiting() {
			return 0;
		}

		@Override
		int size() {
			return 0;
		}

		@Override
		void resize(int size) {
		}

	}

	private static final class Druid extends PinnedConnection {

		private final ReflectiveObject holder;

		private final ReflectiveObject pool;

		Druid(ReflectiveObject handle) {
			super(handle);
			this.holder = handle.field(ForeignField.DRUID_ENTRY);
			this.pool = this.holder.field(ForeignField.DRUID_POOL);
		}

		@Override
		Connection physical() throws SQLException {
			return UnpooledConnectionOpeners.withoutDruidFilters(this.holder.get("getConnection").as(Connection.class));
		}

		@Override
		void exempt() throws SQLException {
			Lock lock = this.pool.field(ForeignField.DRUID_ACTIVE_LOCK).as(Lock.class);
			lock.lock();
			try {
				this.pool.field(ForeignField.DRUID_ACTIVE).as(Map.class).remove(this.handle.target());
				this.handle.call("setTraceEnable", false);
			}
			finally {
				lock.unlock();
			}
		}

		@Override
		void discard() throws SQLException {
			this.pool.call("discardConnection", this.holder.target());
			this.handle.call("disable");
		}

		@Override
		int waiting() throws SQLException {
			return this.pool.get("getWaitThreadCount").as(Integer.class);
		}

		@Override
		int size() throws SQLException {
			return this.pool.get("getMaxActive").as(Integer.class);
		}

		@Override
		void resize(int size) throws SQLException {
			this.pool.call("setMaxActive", size);
		}

	}

}
