package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

import javax.sql.DataSource;

import io.quorumlock.spring.boot.ForeignField;
import io.quorumlock.spring.transaction.WatchedDataSource;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.UserCredentialsDataSourceAdapter;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;

/**
 * The {@code DataSource} behind the known wrappers. It is recognized by the class that
 * declares its {@code getConnection()}, so a subclass that overrides this method is
 * unknown.
 *
 * @param dataSource the first {@code DataSource} that is not a known wrapper
 * @param kind how that {@code DataSource} provides connections
 */
record DataSourceOrigin(DataSource dataSource, Kind kind) {

	static final String DATASOURCE_PROXY = "net.ttddyy.dsproxy.support.ProxyDataSource";

	static final String P6SPY = "com.p6spy.engine.spy.P6DataSource";

	static final String OPEN_TELEMETRY = "io.opentelemetry.instrumentation.jdbc.datasource.OpenTelemetryDataSource";

	/** The wrappers that change nothing about a login, and where their targets are. */
	private static final Map<String, UnaryOperator<ReflectiveObject>> OBSERVERS = Map.of(
			DelegatingDataSource.class.getName(), DataSourceOrigin::delegate,
			LazyConnectionDataSourceProxy.class.getName(), DataSourceOrigin::delegate,
			TransactionAwareDataSourceProxy.class.getName(), DataSourceOrigin::delegate, DATASOURCE_PROXY,
			(wrapper) -> wrapper.field(ForeignField.DATASOURCE_PROXY_TARGET), P6SPY,
			(wrapper) -> wrapper.field(ForeignField.P6SPY_TARGET), OPEN_TELEMETRY,
			(wrapper) -> wrapper.field(ForeignField.OPEN_TELEMETRY_TARGET));

	static final Set<String> UNPOOLED = Set.of(AbstractDriverBasedDataSource.class.getName(),
			"org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseFactory$EmbeddedDataSourceProxy",
			"org.postgresql.ds.common.BaseDataSource", "org.h2.jdbcx.JdbcDataSource",
			"com.mysql.cj.jdbc.MysqlDataSource", "org.mariadb.jdbc.MariaDbDataSource");

	static DataSourceOrigin of(DataSource dataSource) {
		// The proxy cannot offer a method that returns its target, because Spring AOP
		// would replace that result with the proxy itself
		if (dataSource instanceof WatchedDataSource
				&& AopProxyUtils.getSingletonTarget(dataSource) instanceof DataSource target) {
			return of(target);
		}
		try {
			String type = implementation(dataSource);
			UnaryOperator<ReflectiveObject> observer = OBSERVERS.get(type);
			if (observer != null) {
				return of(observer.apply(new ReflectiveObject(dataSource)).as(DataSource.class));
			}
			if (UNPOOLED.contains(type)) {
				return new DataSourceOrigin(dataSource, Kind.UNPOOLED);
			}
			if (type.equals(SingleConnectionDataSource.class.getName())) {
				return new DataSourceOrigin(dataSource, Kind.SINGLE);
			}
			if (type.equals(UserCredentialsDataSourceAdapter.class.getName())
					&& of(delegate(new ReflectiveObject(dataSource)).as(DataSource.class)).kind == Kind.UNPOOLED) {
				return new DataSourceOrigin(dataSource, Kind.UNPOOLED);
			}
			return new DataSourceOrigin(dataSource,
					UnpooledConnectionOpeners.types().contains(type) ? Kind.POOL : Kind.UNKNOWN);
		}
		catch (RuntimeException ex) {
			// This version of the wrapper does not show its target
			return new DataSourceOrigin(dataSource, Kind.UNKNOWN);
		}
	}

	/**
	 * Finds the known pool that a {@code DataSource} has as its target. Unlike
	 * {@link #of}, this method also looks behind unknown wrappers and routers.
	 * <p>
	 * Such a pool decides on the schema of the tables. If this method found more pools
	 * than it does in version 0.4, the two versions could choose different tables.
	 */
	@SuppressWarnings("ReferenceEquality")
	static Optional<DataSourceOrigin> poolBehind(DataSource dataSource) throws SQLException {
		DataSourceOrigin origin = of(dataSource);
		if (origin.kind == Kind.POOL) {
			return Optional.of(origin);
		}
		DataSource outer = origin.dataSource;
		Object inner = AopProxyUtils.getSingletonTarget(outer);
		if (inner == null && outer instanceof DelegatingDataSource delegating) {
			inner = delegating.getTargetDataSource();
		}
		if (inner == null && outer instanceof AbstractRoutingDataSource) {
			inner = new ReflectiveObject(outer).call("determineTargetDataSource");
		}
		if (inner == null && outer.isWrapperFor(DataSource.class)) {
			inner = outer.unwrap(DataSource.class);
		}
		if (inner != outer && inner instanceof DataSource next) {
			return poolBehind(next);
		}
		return Optional.empty();
	}

	/**
	 * Finds a pool like {@link #poolBehind}, or else asks JDBC's {@code unwrap} for each
	 * known type of pool.
	 */
	static Optional<DataSourceOrigin> anyPoolBehind(DataSource dataSource) {
		try {
			Optional<DataSourceOrigin> found = poolBehind(dataSource);
			ClassLoader loader = dataSource.getClass().getClassLoader();
			for (String name : UnpooledConnectionOpeners.types()) {
				if (found.isEmpty() && ClassUtils.isPresent(name, loader)) {
					Class<?> type = ClassUtils.resolveClassName(name, loader);
					if (dataSource.isWrapperFor(type) && dataSource.unwrap(type) instanceof DataSource pool) {
						found = poolBehind(pool);
					}
				}
			}
			return found;
		}
		catch (SQLException | RuntimeException ex) {
			// The wrapper does not reveal its target
			return Optional.empty();
		}
	}

	private static ReflectiveObject delegate(ReflectiveObject wrapper) {
		return new ReflectiveObject(
				Objects.requireNonNull(wrapper.as(DelegatingDataSource.class).getTargetDataSource()));
	}

	private static String implementation(DataSource dataSource) {
		return ClassUtils.getMethod(dataSource.getClass(), "getConnection", new Class<?>[0])
			.getDeclaringClass()
			.getName();
	}

	/** Returns a new opener, which may remember parts of a pool for when it is closed. */
	PhysicalConnectionOpener opener() {
		return switch (this.kind) {
			case UNPOOLED, UNKNOWN -> this.dataSource::getConnection;
			case POOL ->
				UnpooledConnectionOpeners.of(implementation(this.dataSource), new ReflectiveObject(this.dataSource));
			case SINGLE -> this::besideSingleConnection;
		};
	}

	/**
	 * Opens a separate connection. On the single shared connection, the statements for
	 * locks would take part in the application's transactions.
	 */
	private Connection besideSingleConnection() throws SQLException {
		SingleConnectionDataSource single = (SingleConnectionDataSource) this.dataSource;
		return new ReflectiveObject(single).get("getConnectionFromDriver", single.getUsername(), single.getPassword())
			.as(Connection.class);
	}

	/** Returns the name of the class. {@code toString()} could reveal a password. */
	String name() {
		return AopUtils.isAopProxy(this.dataSource)
				? "a proxy for " + AopUtils.getTargetClass(this.dataSource).getName()
				: this.dataSource.getClass().getName();
	}

	enum Kind {

		/** Opens a physical connection for each call. */
		UNPOOLED,

		/** Hands out the same connection to everybody. */
		SINGLE,

		/** A pool whose code can open a connection outside of the pool. */
		POOL,

		/** A pool or a wrapper that might do anything to a connection. */
		UNKNOWN

	}

}
