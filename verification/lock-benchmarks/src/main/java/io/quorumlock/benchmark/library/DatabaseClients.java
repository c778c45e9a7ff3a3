package io.quorumlock.benchmark.library;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.locks.Lock;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.quorum.QuorumLockManager;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;

import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Libraries that keep their locks in a database, each with its defaults. The others share
 * a pool with a connection for each thread.
 */
public final class DatabaseClients {

	public static final String SHEDLOCK_TABLE = "create table if not exists shedlock(name varchar(64) primary key, "
			+ "lock_until timestamp(3) not null, locked_at timestamp(3) not null, locked_by varchar(255) not "
			+ "null)";

	public static final String REGISTRY_TABLE = "create table if not exists INT_LOCK(lock_key char(36), region "
			+ "varchar(100), "
			+ "client_id char(36), created_date timestamp not null, expired_after timestamp not null, "
			+ "constraint int_lock_pk primary key (lock_key, region))";

	private static final int CONNECTIONS = 32;

	private DatabaseClients() {
	}

	static LockClient quorumLock(String url) {
		QuorumLockManager manager = JdbcLocks.connect("benchmark", new DriverManagerDataSource(url));
		return client((name) -> QuorumLockClient.acquire(manager, name), manager::close);
	}

	static LockClient advisoryLock(String url) {
		HikariDataSource pool = pool(url);
		return client((name) -> {
			Connection connection = pool.getConnection();
			call(connection, "select pg_advisory_lock(hashtextextended(?, 0))", name);
			return () -> {
				try (connection) {
					call(connection, "select pg_advisory_unlock(hashtextextended(?, 0))", name);
				}
				catch (SQLException ex) {
					throw new IllegalStateException(ex);
				}
			};
		}, pool::close);
	}

	private static void call(Connection connection, String sql, String name) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			statement.setString(1, name);
			statement.execute();
		}
	}

	static LockClient shedLock(String url) {
		HikariDataSource pool = pool(url);
		return client(shedLockOn(pool)::acquire, pool::close);
	}

	/** Returns ShedLock on the pool of an application, which stays open. */
	public static LockClient shedLockOn(DataSource pool) {
		JdbcTemplate template = new JdbcTemplate(pool);
		template.execute(SHEDLOCK_TABLE);
		JdbcTemplateLockProvider provider = new JdbcTemplateLockProvider(template);
		return new ShedLockClient(provider, () -> {
		});
	}

	static LockClient springIntegration(String url) {
		HikariDataSource pool = pool(url);
		return client(springIntegrationOn(pool)::acquire, pool::close);
	}

	/** Returns Spring Integration on the pool of an application, which stays open. */
	public static LockClient springIntegrationOn(DataSource pool) {
		new JdbcTemplate(pool).execute(REGISTRY_TABLE);

		JdbcLockRegistry registry = new JdbcLockRegistry(lockRepository(pool));
		return client((name) -> {
			Lock lock = registry.obtain(name);
			lock.lockInterruptibly();
			return lock::unlock;
		}, () -> {
		});
	}

	private static HikariDataSource pool(String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setMaximumPoolSize(CONNECTIONS);
		return pool;
	}

	private static LockClient client(Acquirer acquirer, Runnable close) {
		return new LockClient() {

			@Override
			public Runnable acquire(String name) throws InterruptedException {
				try {
					return acquirer.acquire(name);
				}
				catch (SQLException ex) {
					throw new IllegalStateException(ex);
				}
			}

			@Override
			public void close() {
				close.run();
			}

		};
	}

	/** The repository of Spring Integration, started as a container would. */
	public static DefaultLockRepository lockRepository(DataSource pool) {
		DefaultLockRepository repository = new DefaultLockRepository(pool);
		repository.setTransactionManager(new DataSourceTransactionManager(pool));
		repository.afterPropertiesSet();
		repository.afterSingletonsInstantiated();
		repository.start();
		return repository;
	}

	private interface Acquirer {

		Runnable acquire(String name) throws InterruptedException, SQLException;

	}

}
