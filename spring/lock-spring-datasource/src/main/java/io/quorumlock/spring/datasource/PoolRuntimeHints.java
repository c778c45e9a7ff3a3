package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.util.ClassUtils;

/** Registers hints for the classes of pools and wrappers that are used by reflection. */
class PoolRuntimeHints implements RuntimeHintsRegistrar {

	private static final List<String> PARTS = List.of(DataSourceOrigin.DATASOURCE_PROXY, DataSourceOrigin.P6SPY,
			DataSourceOrigin.OPEN_TELEMETRY, "com.zaxxer.hikari.HikariCredentialsProvider",
			"com.zaxxer.hikari.pool.HikariPool", "com.zaxxer.hikari.pool.PoolEntry",
			"com.zaxxer.hikari.util.Credentials", "com.zaxxer.hikari.util.DriverDataSource",
			"org.apache.tomcat.jdbc.pool.PooledConnection", "org.apache.tomcat.jdbc.pool.PoolProperties",
			"org.apache.tomcat.jdbc.pool.ConnectionPool", "org.apache.commons.pool2.impl.GenericObjectPool",
			"org.apache.commons.dbcp2.PoolableConnectionFactory", "org.apache.commons.dbcp2.DriverConnectionFactory",
			"com.mchange.v2.c3p0.WrapperConnectionPoolDataSource", "com.mchange.v2.c3p0.util.ConnectionEventSupport",
			"com.mchange.v2.resourcepool.BasicResourcePool", "com.mchange.v2.c3p0.impl.C3P0PooledConnectionPool",
			PinnedConnection.C3P0_LISTENER, "com.mchange.v2.c3p0.impl.NewPooledConnection",
			"com.mchange.v2.c3p0.impl.NewProxyConnection", "com.mchange.v2.c3p0.impl.NewProxyConnectionJdbc43Full",
			"com.alibaba.druid.pool.DruidConnectionHolder",
			"com.alibaba.druid.pool.DruidAbstractDataSource$PhysicalConnectionInfo",
			"com.alibaba.druid.proxy.jdbc.ConnectionProxyImpl", AgroalConnections.HANDLE, AgroalConnections.HANDLER);

	private static final String SPRING = "org.springframework.jdbc.datasource.";

	private static final List<String> OF_SPRING = List.of(SPRING + "LazyConnectionDataSourceProxy",
			SPRING + "TransactionAwareDataSourceProxy", SPRING + "UserCredentialsDataSourceAdapter",
			SPRING + "SingleConnectionDataSource", SPRING + "lookup.AbstractRoutingDataSource");

	@Override
	public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
		if (!ClassUtils.isPresent(SPRING + "DelegatingDataSource", classLoader)) {
			return;
		}
		hints.proxies().registerJdkProxy(Connection.class);
		Stream
			.of(PARTS, OF_SPRING, DataSourceOrigin.UNPOOLED, UnpooledConnectionOpeners.types(),
					PinnedConnection.types())
			.flatMap(Collection::stream)
			.filter((name) -> ClassUtils.isPresent(name, classLoader))
			.forEach((name) -> register(hints, ClassUtils.resolveClassName(name, classLoader)));
	}

	private static void register(RuntimeHints hints, Class<?> leaf) {
		for (Class<?> type = leaf; type != null && type != Object.class; type = type.getSuperclass()) {
			hints.reflection()
				.registerType(type, MemberCategory.INVOKE_DECLARED_METHODS, MemberCategory.INVOKE_PUBLIC_CONSTRUCTORS);
			try {
				Stream.of(type.getDeclaredFields()).forEach(hints.reflection()::registerField);
			}
			catch (LinkageError ex) {
				// The type of a field belongs to an optional library
			}
		}
	}

}
