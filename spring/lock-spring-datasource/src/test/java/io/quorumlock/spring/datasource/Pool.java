package io.quorumlock.spring.datasource;

import java.beans.PropertyVetoException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;

import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.sql.DataSource;

import com.alibaba.druid.pool.DruidDataSource;
import com.mchange.v2.c3p0.ComboPooledDataSource;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.quorumlock.testkit.TestTimeouts;
import org.apache.commons.dbcp2.BasicDataSource;

import org.springframework.boot.jdbc.DatabaseDriver;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.UserCredentialsDataSourceAdapter;

/**
 * The pools, each set up in its own way. None has its schema, its encryption or its
 * credentials in the URL.
 */
public enum Pool {

	/** HikariCP, whose credentials are changed through its management interface. */
	HIKARI {
		@Override
		public Running start(Settings settings) {
			HikariDataSource pool = configure(new HikariDataSource(), settings);
			pool.setUsername(settings.user());
			pool.setPassword(password(settings.user()));
			return new Running(pool, pool, (user) -> {
				pool.getHikariConfigMXBean().setUsername(user);
				pool.getHikariConfigMXBean().setPassword(password(user));
				pool.getHikariPoolMXBean().softEvictConnections();
			});
		}
	},

	/** HikariCP as it is used with tokens, and without automatic commits. */
	HIKARI_WITH_TOKENS {
		@Override
		public Running start(Settings settings) {
			AtomicReference<String> current = new AtomicReference<>(settings.user());
			HikariDataSource pool = configure(new HikariDataSource() {
				@Override
				public Credentials getCredentials() {
					return Credentials.of(current.get(), password(current.get()));
				}
			}, settings);
			pool.setAutoCommit(false);
			pool.setIsolateInternalQueries(true);
			pool.setConnectionInitSql("select 1");
			return new Running(pool, pool, (user) -> {
				current.set(user);
				pool.getHikariPoolMXBean().softEvictConnections();
			});
		}
	},

	/** The pool of Tomcat, which does not tell its password. */
	TOMCAT {
		@Override
		public Running start(Settings settings) {
			org.apache.tomcat.jdbc.pool.DataSource pool = new org.apache.tomcat.jdbc.pool.DataSource();
			pool.setDriverClassName(settings.driver());
			pool.setUrl(settings.url());
			pool.setDbProperties(settings.properties());
			pool.setUsername(settings.user());
			pool.setPassword(password(settings.user()));
			pool.setInitSQL((settings.schema() != null) ? "set search_path to " + settings.schema() : null);
			pool.setInitialSize(0);
			pool.setMinIdle(0);
			pool.setMaxIdle(settings.size());
			pool.setMaxActive(settings.size());
			pool.setMaxWait(TestTimeouts.MILLIS);
			pool.setRemoveAbandoned(settings.findsLeaks());
			pool.setRemoveAbandonedTimeout(1);
			pool.setTimeBetweenEvictionRunsMillis(1000);
			return new Running(pool, pool::close, (user) -> {
				pool.setUsername(user);
				pool.setPassword(password(user));
				pool.purge();
			});
		}
	},

	/** Commons DBCP2, which does not tell its driver properties. */
	DBCP2 {
		@Override
		public Running start(Settings settings) {
			BasicDataSource pool = new BasicDataSource();
			pool.setUrl(settings.url());
			settings.propertiesWithSchema()
				.forEach((name, value) -> pool.addConnectionProperty((String) name, (String) value));
			pool.setUsername(settings.user());
			pool.setPassword(password(settings.user()));
			pool.setMaxTotal(settings.size());
			if (settings.findsLeaks()) {
				pool.setRemoveAbandonedOnMaintenance(true);
				pool.setRemoveAbandonedTimeout(Duration.ofSeconds(1));
				pool.setDurationBetweenEvictionRuns(Duration.ofMillis(100));
			}
			return new Running(pool, pool, (user) -> {
				pool.setUsername(user);
				pool.setPassword(password(user));
				pool.restart();
			});
		}
	},

	/** The pool c3p0. */
	C3P0 {
		@Override
		public Running start(Settings settings) throws PropertyVetoException {
			ComboPooledDataSource pool = new ComboPooledDataSource();
			pool.setDriverClass(settings.driver());
			pool.setJdbcUrl(settings.url());
			pool.setProperties(settings.propertiesWithSchema());
			pool.setUser(settings.user());
			pool.setPassword(password(settings.user()));
			pool.setInitialPoolSize(1);
			pool.setMinPoolSize(1);
			pool.setMaxPoolSize(settings.size());
			pool.setUnreturnedConnectionTimeout(settings.findsLeaks() ? 1 : 0);
			return new Running(pool, pool::close, (user) -> {
				pool.setUser(user);
				pool.setPassword(password(user));
			});
		}
	},

	/** Druid with its statistics, and with callbacks for the credentials. */
	DRUID {
		@Override
		public Running start(Settings settings) throws SQLException {
			DruidDataSource pool = new DruidDataSource();
			NameCallback name = new NameCallback("user");
			PasswordCallback secret = new PasswordCallback("password", false);
			Rotation rotation = (user) -> {
				name.setName(user);
				secret.setPassword(password(user).toCharArray());
				pool.shrink(false);
			};
			name.setName(settings.user());
			secret.setPassword(password(settings.user()).toCharArray());
			pool.setUrl(settings.url());
			pool.setConnectProperties(settings.propertiesWithSchema());
			pool.setUserCallback(name);
			pool.setPasswordCallback(secret);
			pool.setFilters("stat");
			pool.setTestWhileIdle(false);
			pool.setMaxActive(settings.size());
			pool.setRemoveAbandoned(settings.findsLeaks());
			pool.setRemoveAbandonedTimeoutMillis(1000);
			pool.setTimeBetweenEvictionRunsMillis(100);
			return new Running(pool, pool, rotation);
		}
	},

	/** No pool, but Spring's adapter that adds the credentials and the schema. */
	CREDENTIALS_ADAPTER {
		@Override
		public Running start(Settings settings) {
			UserCredentialsDataSourceAdapter adapter = new UserCredentialsDataSourceAdapter();
			adapter.setTargetDataSource(new DriverManagerDataSource(settings.url(), settings.properties()));
			adapter.setSchema(settings.schema());
			adapter.setUsername(settings.user());
			adapter.setPassword(password(settings.user()));
			return new Running(adapter, () -> {
			}, (user) -> {
				adapter.setUsername(user);
				adapter.setPassword(password(user));
			});
		}
	};

	public abstract Running start(Settings settings) throws Exception;

	public static String password(String user) {
		return "p1anted-" + user;
	}

	private static HikariDataSource configure(HikariDataSource pool, Settings settings) {
		pool.setJdbcUrl(settings.url());
		pool.setDataSourceProperties(settings.properties());
		pool.setSchema(settings.schema());
		pool.setMinimumIdle(0);
		pool.setMaximumPoolSize(settings.size());
		pool.setConnectionTimeout(TestTimeouts.MILLIS);
		pool.setLeakDetectionThreshold(settings.findsLeaks() ? 2000 : 0);
		return pool;
	}

	/**
	 * How to set up a pool.
	 *
	 * @param url the URL
	 * @param user the first user
	 * @param schema the schema, or {@code null} for the default
	 * @param sslMode the mode of PostgreSQL's driver, or {@code null} for another driver
	 * @param size how many connections it may have
	 * @param findsLeaks whether it looks for leaks as soon as it can
	 */
	public record Settings(String url, String user, String schema, String sslMode, int size, boolean findsLeaks) {

		String driver() {
			return DatabaseDriver.fromJdbcUrl(this.url).getDriverClassName();
		}

		Properties properties() {
			Properties properties = new Properties();
			if (this.sslMode != null) {
				properties.setProperty("sslmode", this.sslMode);
				// Shows a loss of the properties even where the driver chooses TLS by
				// itself
				properties.setProperty("ApplicationName", "of-the-pool");
			}
			return properties;
		}

		Properties propertiesWithSchema() {
			Properties properties = properties();
			if (this.schema != null) {
				properties.setProperty("currentSchema", this.schema);
			}
			return properties;
		}

	}

	/**
	 * A pool that was set up.
	 *
	 * @param dataSource the pool
	 * @param closer closes it
	 * @param rotation makes it use another user
	 */
	public record Running(DataSource dataSource, AutoCloseable closer, Rotation rotation) implements AutoCloseable {

		@Override
		public void close() {
			try {
				this.closer.close();
			}
			catch (Exception ex) {
				throw new IllegalStateException(ex);
			}
		}

	}

	/** Changes the credentials of a pool, and drops its idle connections. */
	public interface Rotation {

		void to(String user) throws SQLException;

	}

}
