package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import javax.sql.DataSource;
import javax.sql.XADataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Lets a pool open a physical connection with its own code, and thus with its own driver
 * properties and its current credentials. The connection is not added to the pool.
 */
final class UnpooledConnectionOpeners {

	static final String HIKARI = "com.zaxxer.hikari.HikariDataSource";

	static final String TOMCAT = "org.apache.tomcat.jdbc.pool.DataSourceProxy";

	static final String C3P0 = "com.mchange.v2.c3p0.impl.AbstractPoolBackedDataSource";

	private static final Map<String, Function<UnpooledConnectionOpeners, PhysicalConnectionOpener>> POOLS = Map.of(
			HIKARI, (pool) -> pool::hikari, TOMCAT, (pool) -> pool::tomcat, "org.apache.commons.dbcp2.BasicDataSource",
			(pool) -> pool::dbcp2, C3P0, (pool) -> pool::c3p0, "com.alibaba.druid.pool.DruidDataSource",
			(pool) -> pool::druid);

	/**
	 * A socket timeout of ten seconds, in the unit of each driver. It ends attempts to
	 * connect to a server that does not respond.
	 */
	private static final Map<String, String> SOCKET_TIMEOUTS = Map.of("jdbc:postgresql:", "10", "jdbc:mysql:", "10000",
			"jdbc:mariadb:", "10000");

	private static final String SOCKET_TIMEOUT = "socketTimeout";

	private final ReflectiveObject pool;

	/**
	 * The part of the pool that opens connections. It is kept here because a closed pool
	 * forgets it.
	 */
	private volatile @Nullable ReflectiveObject factory;

	private UnpooledConnectionOpeners(ReflectiveObject pool) {
		this.pool = pool;
	}

	static Set<String> types() {
		return POOLS.keySet();
	}

	static PhysicalConnectionOpener of(String type, ReflectiveObject pool) {
		return Objects.requireNonNull(POOLS.get(type)).apply(new UnpooledConnectionOpeners(pool));
	}

	private Connection hikari() throws SQLException {
		ReflectiveObject credentials = hikariCredentials();
		String user = credentials.text("getUsername");
		String password = credentials.text("getPassword");
		DataSource source = hikariSource(user, password);
		return setUp((user != null) ? source.getConnection(user, password) : source.getConnection(), "getCatalog",
				"getSchema", "getConnectionInitSql");
	}

	private ReflectiveObject hikariCredentials() throws SQLException {
		Object provider = this.pool.has("getCredentialsProvider") ? this.pool.call("getCredentialsProvider") : null;
		if (provider != null) {
			return new ReflectiveObject(provider).get("getCredentials");
		}
		boolean usesGetters = Boolean.getBoolean("com.zaxxer.hikari.legacy.supportUserPassDataSourceOverride");
		return (!usesGetters && this.pool.has("getCredentials")) ? this.pool.get("getCredentials") : this.pool;
	}

	private DataSource hikariSource(@Nullable String user, @Nullable String password) throws SQLException {
		String url = this.pool.text("getJdbcUrl");
		if (url == null || this.pool.call("getDataSource") != null
				|| this.pool.call("getDataSourceClassName") != null) {
			if (this.pool.call("getHikariPoolMXBean") == null) {
				start();
			}
			return this.pool.get("getHikariPoolMXBean").get("getUnwrappedDataSource").as(DataSource.class);
		}
		Properties properties = new Properties();
		SOCKET_TIMEOUTS.forEach((prefix, timeout) -> {
			if (url.startsWith(prefix) && !url.contains(SOCKET_TIMEOUT)) {
				properties.setProperty(SOCKET_TIMEOUT, timeout);
			}
		});
		properties.putAll(this.pool.get("getDataSourceProperties").as(Properties.class));
		return this.pool
			.create("com.zaxxer.hikari.util.DriverDataSource", url, this.pool.text("getDriverClassName"), properties,
					user, password)
			.as(DataSource.class);
	}

	private Connection tomcat() throws SQLException {
		ReflectiveObject running = this.factory;
		if (running == null) {
			// Call this only once, because it would restart a closed pool
			running = this.pool.get("createPool");
			this.factory = running;
		}
		Object source = this.pool.call("getDataSource");
		if (source instanceof XADataSource) {
			throw new IllegalStateException("XA connections are not supported");
		}
		ReflectiveObject physical = this.pool.create("org.apache.tomcat.jdbc.pool.PooledConnection",
				this.pool.call("getPoolProperties"), running.target());
		if (Boolean.TRUE.equals(running.call("isClosed"))) {
			// The method "connect" refuses to work for a closed pool
			physical.call((source != null) ? "connectUsingDataSource" : "connectUsingDriver");
		}
		else {
			physical.call("connect");
		}
		return setUp(physical.get("getConnection").as(Connection.class), "getDefaultCatalog", null, "getInitSQL");
	}

	private Connection dbcp2() throws SQLException {
		if (this.pool.is("org.apache.commons.dbcp2.managed.BasicManagedDataSource")) {
			throw new IllegalStateException("XA connections are not supported");
		}
		if (this.factory == null && this.pool.call("getConnectionPool") == null) {
			start();
		}
		Object running = this.pool.call("getConnectionPool");
		ReflectiveObject current = (running != null)
				? new ReflectiveObject(running).get("getFactory").get("getConnectionFactory")
				: Objects.requireNonNull(this.factory);
		this.factory = current;
		return setUp(current.get("createConnection").as(Connection.class), "getDefaultCatalog", "getDefaultSchema",
				"getConnectionInitSqls");
	}

	private Connection c3p0() throws SQLException {
		Object running = this.pool.call("getConnectionPoolDataSource");
		ReflectiveObject current = (running != null) ? new ReflectiveObject(running)
				: Objects.requireNonNull(this.factory);
		this.factory = current;
		if (current.call("getConnectionCustomizerClassName") != null) {
			throw new IllegalStateException("A ConnectionCustomizer expects to see the whole life of a connection");
		}
		DataSource source = current.get("getNestedDataSource").as(DataSource.class);
		String user = current.text("getOverrideDefaultUser");
		return (user != null) ? source.getConnection(user, current.text("getOverrideDefaultPassword"))
				: source.getConnection();
	}

	private Connection druid() throws SQLException {
		if (this.factory == null) {
			this.pool.call("init");
			this.factory = this.pool;
		}
		Connection filtered = this.pool.get("createPhysicalConnection")
			.get("getPhysicalConnection")
			.as(Connection.class);
		return setUp(ReleasingConnection.of(withoutDruidFilters(filtered), filtered::close), null, null, null);
	}

	/** Removes Druid's filters, whose firewall would refuse some statements for locks. */
	static Connection withoutDruidFilters(Connection connection) throws SQLException {
		ReflectiveObject filtered = new ReflectiveObject(connection);
		return filtered.has("getRawObject") ? filtered.get("getRawObject").as(Connection.class) : connection;
	}

	private void start() throws SQLException {
		this.pool.as(DataSource.class).getConnection().close();
	}

	/** Applies the settings that the given getters of the pool return. */
	private Connection setUp(Connection opened, @Nullable String catalog, @Nullable String schema,
			@Nullable String statements) throws SQLException {
		return SessionSql.closingOnFailure(opened, () -> {
			opened.setAutoCommit(true);
			if (opened.isReadOnly()) {
				opened.setReadOnly(false);
			}
			for (String name : values(catalog)) {
				opened.setCatalog(name);
			}
			for (String name : values(schema)) {
				opened.setSchema(name);
			}
			for (String sql : values(statements)) {
				SessionSql.run(opened, sql);
			}
			return opened;
		});
	}

	private List<String> values(@Nullable String getter) throws SQLException {
		Object value = (getter != null) ? this.pool.call(getter) : null;
		Stream<?> values = (value instanceof Collection<?> several) ? several.stream() : Stream.ofNullable(value);
		return values.map(String::valueOf).filter(StringUtils::hasText).toList();
	}

}
