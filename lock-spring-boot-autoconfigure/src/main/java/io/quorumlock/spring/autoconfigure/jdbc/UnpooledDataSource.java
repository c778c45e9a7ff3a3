package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/**
 * Opens connections like the pool of the application does, but outside of it: with the
 * same driver properties, which may require TLS, in the same schema, and with the
 * password that is valid now.
 */
final class UnpooledDataSource extends AbstractDataSource {

	/**
	 * Ends attempts to connect to a server that does not respond, in the driver's unit.
	 */
	private static final Map<String, String> SOCKET_TIMEOUTS = Map.of("jdbc:postgresql:", "10", "jdbc:mysql:", "10000",
			"jdbc:mariadb:", "10000");

	private static final String SOCKET_TIMEOUT = "socketTimeout";

	private final DataSource dataSource;

	private final BeanWrapper pool;

	private UnpooledDataSource(DataSource dataSource) {
		this.dataSource = dataSource;
		this.pool = PropertyAccessorFactory.forBeanPropertyAccess(root(dataSource));
	}

	/** Connections like those of a pool, unless it does not say what it connects to. */
	static @Nullable UnpooledDataSource like(DataSource pool) {
		try {
			UnpooledDataSource own = new UnpooledDataSource(pool);
			SimpleDriverDataSource derived = own.derive();
			return (derived.getDriver() != null && derived.getUrl() != null) ? own : null;
		}
		catch (RuntimeException ex) {
			return null;
		}
	}

	/** The pool behind proxies and wrappers. */
	private static DataSource root(DataSource outer) {
		Object inner = (outer instanceof DelegatingDataSource delegating) ? delegating.getTargetDataSource()
				: AopProxyUtils.getSingletonTarget(outer);
		try {
			inner = (inner == null && outer.isWrapperFor(DataSource.class)) ? outer.unwrap(DataSource.class) : inner;
		}
		catch (SQLException | RuntimeException ex) {
			// It does not tell what is behind it
		}
		return (inner != outer && inner instanceof DataSource next) ? root(next) : outer;
	}

	/** The URL of the database, which may contain secrets. */
	String url() {
		return Objects.requireNonNull(derive().getUrl());
	}

	private SimpleDriverDataSource derive() {
		SimpleDriverDataSource derived = DataSourceBuilder.derivedFrom(this.dataSource)
			.type(SimpleDriverDataSource.class)
			.build();
		Properties properties = new Properties();
		SOCKET_TIMEOUTS.forEach((prefix, timeout) -> {
			String url = String.valueOf(derived.getUrl());
			if (url.startsWith(prefix) && !url.contains(SOCKET_TIMEOUT)) {
				properties.setProperty(SOCKET_TIMEOUT, timeout);
			}
		});
		setting(Properties.class, "dataSourceProperties", "dbProperties", "connectionProperties")
			.forEach(properties::putAll);
		derived.setConnectionProperties(properties);
		setting(String.class, "schema", "defaultSchema").forEach(derived::setSchema);
		setting(String.class, "catalog", "defaultCatalog").forEach(derived::setCatalog);
		setting(Object.class, "credentialsProvider").map(PropertyAccessorFactory::forBeanPropertyAccess)
			.forEach((provider) -> {
				derived.setUsername((String) provider.getPropertyValue("credentials.username"));
				derived.setPassword((String) provider.getPropertyValue("credentials.password"));
			});
		return derived;
	}

	/** What a pool calls it, if it has such a setting. */
	private <T> Stream<T> setting(Class<T> type, String... names) {
		return Stream.of(names)
			.filter(this.pool::isReadableProperty)
			.<@Nullable Object>map(this.pool::getPropertyValue)
			.filter(type::isInstance)
			.map(type::cast)
			.limit(1);
	}

	@Override
	public Connection getConnection() throws SQLException {
		Connection opened = derive().getConnection();
		try (Statement statement = opened.createStatement()) {
			for (String sql : initialStatements()) {
				statement.execute(sql);
			}
			return opened;
		}
		catch (SQLException ex) {
			opened.close();
			throw ex;
		}
	}

	private List<String> initialStatements() {
		return setting(Object.class, "connectionInitSql", "initSQL", "connectionInitSqls")
			.flatMap((found) -> (found instanceof Collection<?> several) ? several.stream() : Stream.of(found))
			.map(String::valueOf)
			.toList();
	}

	@Override
	public Connection getConnection(String username, String password) {
		throw new UnsupportedOperationException();
	}

}
