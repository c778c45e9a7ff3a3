package io.quorumlock.spring.transaction;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.Assumptions;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A database with a schema for each tenant, and one for the fence table. The names of all
 * schemas need quoting.
 */
public final class TenantDatabase {

	/** The statement with which the connections of a thread choose their tenant. */
	private final ThreadLocal<String> choice = new ThreadLocal<>();

	private final AtomicInteger statements = new AtomicInteger();

	private final String id = UUID.randomUUID().toString().substring(0, 8);

	private final String product;

	private final String url;

	private final JdbcTemplate admin;

	private final String shared;

	public TenantDatabase(String product, PostgresDatabase postgres) {
		this.product = product;
		this.url = switch (product) {
			case "postgresql" -> postgres.url();
			case "h2" -> "jdbc:h2:mem:tenants;DB_CLOSE_DELAY=-1";
			default -> {
				boolean mariaDb = product.equals("mariadb");
				Assumptions.assumeTrue(Programs.find(mariaDb ? "mariadbd" : "mysqld").isPresent(), "not installed");
				yield mariaDb ? SharedDatabases.mariaDb() : SharedDatabases.mySql();
			}
		};
		this.admin = new JdbcTemplate(new DriverManagerDataSource(this.url));
		this.shared = schema("Lock_fence \"`'?;$1");
		addFenceTable(this.shared);
	}

	String url() {
		return this.url;
	}

	JdbcTemplate admin() {
		return this.admin;
	}

	String shared() {
		return this.shared;
	}

	/** Creates a schema with a table of payments, and returns its name. */
	String schema(String name) {
		String schema = name + " " + this.id;
		this.admin.execute("create schema " + quote(schema));
		this.admin.execute("create table " + quote(schema) + ".paid (id int primary key)");
		return schema;
	}

	void addFenceTable(String schema) {
		try (Connection connection = new DriverManagerDataSource(this.url).getConnection()) {
			run(connection, use(schema));
			new Fence("lock_").createTable(connection);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	String quote(String name) {
		String quote = this.product.startsWith("m") ? "`" : "\"";
		return quote + name.replace(quote, quote + quote) + quote;
	}

	String use(String schema) {
		return switch (this.product) {
			case "postgresql" -> "set search_path to ";
			case "h2" -> "set schema ";
			default -> "use ";
		} + quote(schema);
	}

	void choose(String schema) {
		chooseWith(use(schema));
	}

	void chooseWith(String sql) {
		this.choice.set(sql);
	}

	List<Integer> payments(String schema) {
		return this.admin.queryForList("select id from " + quote(schema) + ".paid order by id", Integer.class);
	}

	List<Long> tokens(String schema) {
		return this.admin.queryForList("select token from " + quote(schema) + ".lock_fence", Long.class);
	}

	/** How many statements were created since the last call. */
	int statements() {
		return this.statements.getAndSet(0);
	}

	/**
	 * Connections that choose their tenant within their transaction, as they do behind a
	 * pool without auto-commit.
	 */
	DataSource dataSource() {
		return new DelegatingDataSource(new DriverManagerDataSource(this.url)) {

			@Override
			public Connection getConnection() throws SQLException {
				Connection connection = super.getConnection();
				String sql = TenantDatabase.this.choice.get();
				connection.setAutoCommit(false);
				run(connection, (sql != null) ? sql : use(TenantDatabase.this.shared));
				return counted(connection);
			}

		};
	}

	private Connection counted(Connection connection) {
		return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Connection.class },
				(proxy, method, arguments) -> {
					this.statements.addAndGet(method.getName().endsWith("Statement") ? 1 : 0);
					try {
						return method.getName().equals("equals") ? proxy == arguments[0]
								: method.invoke(connection, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getTargetException();
					}
				});
	}

	private static void run(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

	/** The transactions of an instance that has the defaults. */
	public TransactionTemplate fenced(AbstractPlatformTransactionManager manager, DataSource dataSource) {
		return fenced(manager, new TransactionFence(new Fence("lock_"), dataSource, (any) -> this.shared,
				(lock) -> List.of(lock.name()), Ticker.system(), TenantDatabase::never, null));
	}

	public static TransactionTemplate fenced(AbstractPlatformTransactionManager manager, TransactionFence fence) {
		manager.setTransactionExecutionListeners(List.of(new LeaseTransactionListener(() -> fence)));
		return new TransactionTemplate(manager);
	}

	public static Runnable never(Runnable task) {
		return () -> {
		};
	}

	static FakeLease lease(LockName lock, long token) {
		return new FakeLease(lock, token, null, (released) -> {
		});
	}

	public static void locked(LockName lock, long token, TransactionTemplate transactions, Runnable work) {
		LeaseScope scope = LeaseScope.open(new SharedLease(transactions, lease(lock, token)));
		try (scope) {
			transactions.executeWithoutResult((status) -> work.run());
		}
	}

}
