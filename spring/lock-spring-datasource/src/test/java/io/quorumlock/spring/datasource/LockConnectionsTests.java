package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.mchange.v2.c3p0.AbstractConnectionCustomizer;
import com.mchange.v2.c3p0.ComboPooledDataSource;
import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.LockName;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.spring.transaction.TenantDatabase;
import io.quorumlock.spring.transaction.TransactionFence;
import io.quorumlock.spring.transaction.WatchedDataSource;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.time.Ticker;
import org.apache.tomcat.jdbc.pool.ConnectionPool;
import org.apache.tomcat.jdbc.pool.JdbcInterceptor;
import org.apache.tomcat.jdbc.pool.PooledConnection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** When a connection outside of the pool is used, and what becomes of a borrowed one. */
@Tag("gate")
class LockConnectionsTests {

	private static final RegisteredLockManager SELF = RegisteredLockManager.ofApplication("shop", "shop-1",
			TestTimeouts.LEASE_TIME);

	private static final String BORROWED = "Connections come from the DataSource itself, because ";

	private static final AtomicInteger databases = new AtomicInteger();

	private static PostgresDatabase postgres;

	@BeforeAll
	static void createDatabase() {
		postgres = PostgresDatabase.create();
		postgres.execute("create schema tenant");
	}

	@AfterAll
	static void dropDatabase() {
		if (postgres != null) {
			postgres.close();
		}
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CREDENTIALS_ADAPTER")
	@SuppressWarnings("try")
	void exhaustedOrClosedPoolDoesNotHoldUpTheNextConnection(Pool kind) throws Exception {
		LockConnections connections;
		try (Pool.Running pool = kind.start(onH2())) {
			connections = connections(pool.dataSource());
			connections.getConnection().close();
			try (Connection only = pool.dataSource().getConnection()) {
				connections.getConnection().close();
			}
		}
		connections.getConnection().close();
		assertThat(connections.report()).isEmpty();
	}

	/** Each pool finds a real leak, which is younger than the connection of the locks. */
	@Test
	void borrowedConnectionIsNoLeak() throws Exception {
		List<AutoCloseable> pools = new ArrayList<>();
		List<Connection> kept = new ArrayList<>();
		List<Connection> leaked = new ArrayList<>();
		try (Warnings warnings = new Warnings()) {
			for (Pool kind : List.of(Pool.HIKARI, Pool.TOMCAT, Pool.DBCP2, Pool.C3P0, Pool.DRUID)) {
				Pool.Running pool = kind.start(new Pool.Settings(postgres.url(), "postgres", null, "disable", 1, true));
				pools.add(pool);
				kept.add(connections(Wrapper.HIDING.around(pool.dataSource())).getConnection());
				leaked.add(pool.dataSource().getConnection());
			}
			// HikariCP only warns, and names the thread that has asked
			Await.until("HikariCP warns", () -> warnings.lines()
				.stream()
				.anyMatch(
						(line) -> line.contains("leak detection") && line.contains(Thread.currentThread().getName())));
			Await.until("the others remove their leaks",
					() -> leaked.stream().skip(1).allMatch(LockConnectionsTests::isClosed));
			assertThat(warnings.lines()).filteredOn((line) -> line.contains("leak detection")).hasSize(1);
			for (Connection connection : kept) {
				assertThat(SessionSql.value(connection, "select 1")).isEqualTo("1");
				connection.close();
			}
		}
		finally {
			for (AutoCloseable pool : pools) {
				pool.close();
			}
		}
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CREDENTIALS_ADAPTER")
	void brokenConnectionIsDroppedWithoutAWarning(Pool kind) throws Exception {
		Pool.Settings settings = new Pool.Settings(postgres.url(), "postgres", null, "disable", 1, false);
		try (Warnings warnings = new Warnings(); Pool.Running pool = kind.start(settings)) {
			LockConnections connections = connections(Wrapper.HIDING.around(pool.dataSource()));
			try (Connection broken = connections.getConnection()) {
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> SessionSql.run(broken, "select pg_terminate_backend(pg_backend_pid())"));
			}
			connections.getConnection().abort(Runnable::run);
			assertThat(new JdbcTemplate(pool.dataSource()).queryForObject("select 1", Integer.class)).isOne();
			assertThat(warnings.lines()).isEmpty();
		}
	}

	@Test
	void poolHasOneMoreConnectionWhileLocksKeepOne() throws SQLException {
		try (HikariDataSource pool = hikari(postgres.url())) {
			Connection kept = connections(new Wrapper.Hiding(Wrapper.ROUTING.around(pool))).getConnection();
			assertThat(pool.getMaximumPoolSize()).isEqualTo(3);
			kept.close();
			kept.close();
			assertThat(pool.getMaximumPoolSize()).isEqualTo(2);
		}
	}

	/** The caller begins to wait before the pool has grown. */
	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.EXCLUDE, names = { "CREDENTIALS_ADAPTER", "HIKARI_WITH_TOKENS" })
	@SuppressWarnings("try")
	void callerThatAlreadyWaitsGetsTheAdditionalConnection(Pool kind) throws Exception {
		try (Pool.Running pool = kind.start(onH2())) {
			FutureTask<String> query = new FutureTask<>(() -> value(pool.dataSource(), "select 1"));
			Thread caller = new Thread(query);
			DataSource wrapper = new Wrapper.Hiding(pool.dataSource()) {
				@Override
				public Connection getConnection() throws SQLException {
					Connection connection = super.getConnection();
					if (caller.getState() == Thread.State.NEW) {
						caller.start();
						Await.until("the caller waits", () -> caller.getState().name().endsWith("WAITING"));
					}
					return connection;
				}
			};
			try (Connection kept = connections(wrapper).getConnection()) {
				assertThat(query.get()).isEqualTo("1");
			}
		}
	}

	@Test
	void roleThatARouterSetsIsKept() throws SQLException {
		try (HikariDataSource pool = hikari(postgres.url())) {
			LockConnections connections = connections(Wrapper.ROUTING.around(setting(pool, "set role pg_monitor")));
			assertThat(value(connections, "select current_user")).isEqualTo("pg_monitor");
			assertThat(connections.report()).contains(BORROWED, "has another user or role");
		}
	}

	/**
	 * Version 0.4 does not find this pool, and has its tables in the wrapper's schema.
	 */
	@Test
	void wrapperThatOnlyUnwrapsToItsPoolStillChoosesTheSchema() throws SQLException {
		try (HikariDataSource pool = hikari(postgres.url())) {
			LockConnections connections = connections(setting(pool, "set search_path to tenant"));
			assertThat(value(connections, "select current_schema()")).isEqualTo("tenant");
			assertThat(value(connections, "select current_schema()")).isEqualTo("tenant");
			assertThat(connections.report()).isEmpty();
		}
	}

	@Test
	@Installed("mariadbd")
	@Tag("slow")
	void wrapperThatOnlyUnwrapsToItsPoolStillChoosesTheCatalog() throws SQLException {
		try (HikariDataSource pool = hikari(SharedDatabases.mariaDb())) {
			LockConnections connections = connections(setting(pool, "use mysql"));
			assertThat(value(connections, "select database()")).isEqualTo("mysql");
			assertThat(connections.report()).isEmpty();
		}
	}

	/** By default, Tomcat's pool never tests a connection. */
	@Test
	void brokenConnectionInThePoolFailsOnlyOneComparison() throws Exception {
		try (Pool.Running pool = Pool.TOMCAT
			.start(new Pool.Settings(postgres.url(), "postgres", null, "disable", 1, false))) {
			LockConnections connections = connections(Wrapper.CUSTOM.around(pool.dataSource()));
			String pid = value(pool.dataSource(), "select pg_backend_pid()");
			postgres.execute("select pg_terminate_backend(" + pid + ")");
			Await.until("the session has ended",
					() -> postgres.query("select 1 from pg_stat_activity where pid = " + pid).isEmpty());
			assertThatExceptionOfType(SQLException.class).isThrownBy(connections::getConnection);
			assertThat(value(connections, "select 1")).isEqualTo("1");
			assertThat(connections.report()).isEmpty();
		}
	}

	@Test
	void variableThatAWrapperSetsIsKeptIfTheTablesHaveRowLevelSecurity() throws SQLException {
		try (PostgresDatabase secured = PostgresDatabase.create(); HikariDataSource pool = hikari(secured.url())) {
			LockConnections connections = connections(setting(pool, "set shop.tenant = 'system'"));
			String tenant = "select current_setting('shop.tenant', true)";
			secured.execute("create table orders (id int); alter table orders enable row level security");
			assertThat(value(connections, tenant)).isEmpty();
			secured.execute("create table lock_session (id int); alter table lock_session enable row level security");
			assertThat(value(connections, tenant)).isEqualTo("system");
			assertThat(connections.report()).contains(BORROWED + "the tables for locks have row-level security");
		}
	}

	@Test
	void wrapperWhoseLoginCannotBeReadLendsItsConnection() throws SQLException {
		try (PostgresDatabase strict = PostgresDatabase.create(); HikariDataSource pool = hikari(strict.url())) {
			strict.execute("revoke select on pg_stat_ssl from public");
			pool.setAutoCommit(false);
			LockConnections connections = connections(setting(pool, "set role pg_monitor"));
			assertThat(value(connections, "select current_user")).isEqualTo("pg_monitor");
			assertThat(connections.report()).contains(BORROWED + "its login cannot be compared");
		}
	}

	@Test
	void unknownPoolGetsItsConnectionBackAsItWas() throws SQLException {
		requireRestored(postgres.url(), "set lock_timeout = 7",
				"set lock_timeout = 250; set search_path to tenant; listen news; select pg_advisory_lock_shared(1)",
				"select current_setting('lock_timeout'), current_schema(), "
						+ "(select count(*) from pg_listening_channels()), "
						+ "(select count(*) from pg_locks where locktype = 'advisory' and pid = pg_backend_pid())");
		requireRestored("jdbc:h2:mem:", "set lock_timeout 7", "set lock_timeout 250; set schema information_schema",
				"select lock_timeout(), current_schema");
	}

	@Test
	void connectionThatTheApplicationLeftInAnotherSchemaDoesNotDecide() throws SQLException {
		try (HikariDataSource pool = hikari(postgres.url())) {
			try (Connection one = pool.getConnection(); Connection other = pool.getConnection()) {
				SessionSql.run(one, "set search_path to tenant");
				SessionSql.run(other, "set search_path to tenant");
			}
			LockConnections connections = connections(pool);
			assertThat(value(connections, "select current_schema()")).isEqualTo("public");
			assertThat(connections.report()).isEmpty();
		}
	}

	@Test
	void laterBorrowedConnectionIsTakenToTheSchemaOfTheFirst() throws SQLException {
		try (HikariDataSource pool = hikari(postgres.url())) {
			LockConnections connections = connections(Wrapper.HIDING.around(pool));
			connections.getConnection().close();
			try (Connection one = pool.getConnection(); Connection other = pool.getConnection()) {
				SessionSql.run(one, "set search_path to tenant");
				SessionSql.run(other, "set search_path to tenant");
			}
			assertThat(value(connections, "select current_schema()")).isEqualTo("public");
		}
	}

	/** Under load, the application uses each new connection of the pool first. */
	@Test
	void stateOfThePooledConnectionsDoesNotDecide() throws SQLException {
		requireIgnored(postgres.url(), "set search_path to tenant", "select current_schema()");
		requireIgnored("jdbc:h2:mem:differs", "set schema information_schema", "select current_schema");
	}

	/**
	 * On Spring Boot 3.5, the role of a connection behind an AOP proxy is left alone, as
	 * it is behind any {@code DataSource} whose URL cannot be read.
	 */
	@Test
	void roleOfThePooledConnectionsDoesNotDecide() throws SQLException {
		requireIgnored(postgres.url(), "set role pg_monitor", "select current_user");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Installed({ "mariadbd", "mysqld" })
	@Tag("slow")
	void mariaDbAndMySqlAreCheckedToo(boolean mariaDb) throws SQLException {
		String url = mariaDb ? SharedDatabases.mariaDb() : SharedDatabases.mySql();
		try (HikariDataSource pool = hikari(url)) {
			LockConnections connections = connections(pool);
			connections.getConnection().close();
			assertThat(connections.report()).isEmpty();
		}
		requireIgnored(url, "use mysql", "select database()");
		requireRestored(url + "&allowMultiQueries=true", "set innodb_lock_wait_timeout = 7",
				"set innodb_lock_wait_timeout = 1; use mysql; do get_lock('kept', 0)",
				"select @@innodb_lock_wait_timeout, database(), is_used_lock('kept')");
		if (!mariaDb) {
			try (Connection plain = DriverManager.getConnection(url + "&sslMode=DISABLED");
					Connection encrypted = DriverManager.getConnection(url + "&sslMode=REQUIRED")) {
				assertThat(LoginDetails.of(plain).differenceFromPooled(LoginDetails.of(encrypted), Dialect.of(plain)))
					.isEqualTo("has weaker encryption");
			}
		}
	}

	@Test
	@Installed("pgbouncer")
	@Tag("slow")
	void poolerIsNoReasonToBorrow() throws SQLException {
		try (InstalledServer pooler = InstalledServer.pgBouncer(postgres);
				HikariDataSource pool = hikari(pooler.url())) {
			LockConnections connections = connections(Wrapper.DECORATOR.around(pool));
			assertThat(value(connections, "select current_database()")).isEqualTo(postgres.name());
			assertThat(connections.report()).isEmpty();
		}
	}

	@Test
	void databaseThatWasDownAtFirstIsCheckedLater() throws SQLException {
		try (HikariDataSource pool = hikari("jdbc:postgresql://127.0.0.1:" + FreePorts.next() + "/none")) {
			LockConnections connections = connections(pool);
			assertThatExceptionOfType(SQLException.class).isThrownBy(connections::getConnection)
				.satisfies((failure) -> assertThat(failure.getSQLState()).isEqualTo("08001"));
			assertThat(pool.isRunning()).isFalse();
			pool.setJdbcUrl(postgres.url());
			connections.getConnection().close();
			assertThat(pool.isRunning()).isTrue();
			assertThat(connections.report()).isEmpty();
		}
	}

	@Test
	void poolThatIsReplacedBehindAWrapperIsFollowed() throws Exception {
		Pool.Settings first = onH2();
		try (Pool.Running before = Pool.DBCP2.start(first);
				Pool.Running after = Pool.DBCP2.start(new Pool.Settings(first.url(), "next", null, null, 1, false))) {
			DelegatingDataSource wrapper = new DelegatingDataSource(before.dataSource());
			LockConnections connections = connections(wrapper);
			try (Connection connection = connections.getConnection()) {
				SessionSql.run(connection, "create user next password '" + Pool.password("next") + "' admin");
			}
			wrapper.setTargetDataSource(after.dataSource());
			assertThat(value(connections, "select current_user")).isEqualTo("NEXT");
		}
	}

	/** The fence of transactions puts a wrapper behind Spring's lazy proxy. */
	@Test
	void wrapperOfTheFenceIsKnown() throws Exception {
		try (Pool.Running pool = Pool.HIKARI.start(onH2())) {
			DataSource lazy = Wrapper.LAZY_WITH_PROXY.around(pool.dataSource());
			Fence table = new Fence("lock_");
			try (Connection connection = pool.dataSource().getConnection()) {
				table.createTable(connection);
			}
			TransactionFence fence = new TransactionFence(table, lazy, (any) -> null, (lock) -> List.of(lock.name()),
					Ticker.system(), TenantDatabase::never, TestTimeouts.LIMIT);
			TenantDatabase.locked(LockName.of("report"), 1,
					TenantDatabase.fenced(new DataSourceTransactionManager(lazy), fence),
					() -> new JdbcTemplate(lazy).queryForList("select 1"));
			assertThat(((DelegatingDataSource) lazy).getTargetDataSource()).isInstanceOf(WatchedDataSource.class);
			assertThat(DataSourceOrigin.of(lazy).dataSource()).isSameAs(pool.dataSource());
		}
	}

	@Test
	void poolThatCannotOpenAConnectionForOthersLendsOne() throws Exception {
		try (Pool.Running pool = Pool.C3P0.start(onH2())) {
			((ComboPooledDataSource) pool.dataSource()).setConnectionCustomizerClassName(Customizer.class.getName());
			LockConnections connections = connections(pool.dataSource());
			assertThat(value(connections, "select current_schema")).isEqualTo("INFORMATION_SCHEMA");
			assertThat(connections.report()).contains(BORROWED, "cannot open a connection outside of the pool");
		}
	}

	@Test
	void singleConnectionOfTheApplicationIsNotShared() throws SQLException {
		try (SingleConnectionDataSource single = new SingleConnectionDataSource(postgres.url(), true)) {
			String pid = "select pg_backend_pid()";
			assertThat(value(connections(single), pid)).isNotEqualTo(value(single, pid));
		}
	}

	/** An interceptor of Tomcat's pool changes only the connections in the pool. */
	private static void requireIgnored(String url, String change, String query) throws SQLException {
		org.apache.tomcat.jdbc.pool.DataSource pool = new org.apache.tomcat.jdbc.pool.DataSource();
		pool.setUrl(url);
		pool.setDriverClassName(DriverManager.getDriver(url).getClass().getName());
		pool.setInitialSize(0);
		pool.setMinIdle(0);
		pool.setMaxIdle(1);
		pool.setMaxActive(1);
		pool.setJdbcInterceptors(Changing.class.getName() + "(sql=" + change + ")");
		try (Connection fresh = DriverManager.getConnection(url)) {
			String expected = SessionSql.value(fresh, query);
			assertThat(value(pool, query)).isNotEqualTo(expected);
			LockConnections connections = connections(pool);
			assertThat(value(connections, query)).isEqualTo(expected);
			assertThat(connections.report()).isEmpty();
			assertThat(value(connections(Wrapper.AOP.around(pool)), query)).isEqualTo(expected);
		}
		finally {
			pool.close();
		}
	}

	private static void requireRestored(String url, String setUp, String change, String query) throws SQLException {
		try (SingleConnectionDataSource only = new SingleConnectionDataSource(url, true)) {
			Connection pooled = only.getConnection();
			SessionSql.run(pooled, setUp);
			List<String> before = SessionSql.row(pooled, query);
			pooled.setAutoCommit(false);
			LockConnections connections = connections(new AbstractDataSource() {
				@Override
				public Connection getConnection() {
					return pooled;
				}

				@Override
				public Connection getConnection(String username, String password) {
					return pooled;
				}
			});
			try (Connection borrowed = connections.getConnection()) {
				SessionSql.run(borrowed, change);
				assertThat(SessionSql.row(borrowed, query)).isNotEqualTo(before);
			}
			assertThat(SessionSql.row(pooled, query)).isEqualTo(before);
			assertThat(pooled.getAutoCommit()).isFalse();
			assertThat(pooled.getNetworkTimeout()).isZero();
			assertThat(connections.report()).contains(BORROWED + LockConnectionsTests.class.getName(),
					"If it is a pool");
		}
	}

	/**
	 * Returns a wrapper that sets up each session, and unwraps only to the pool's class.
	 */
	private static DataSource setting(HikariDataSource pool, String sql) {
		return new Wrapper.Hiding(pool) {
			@Override
			public Connection getConnection() throws SQLException {
				Connection connection = super.getConnection();
				SessionSql.run(connection, sql);
				return connection;
			}

			@Override
			public boolean isWrapperFor(Class<?> type) {
				return type.isInstance(pool);
			}

			@Override
			public <T> T unwrap(Class<T> type) {
				return type.cast(type.isInstance(this) ? this : pool);
			}
		};
	}

	private static LockConnections connections(DataSource dataSource) {
		return LockConnections.toKeep(dataSource, "lock_", SELF, TestTimeouts.LIMIT);
	}

	private static Pool.Settings onH2() {
		return new Pool.Settings("jdbc:h2:mem:pool" + databases.incrementAndGet(), "app", null, null, 1, false);
	}

	private static HikariDataSource hikari(String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setMinimumIdle(0);
		pool.setMaximumPoolSize(2);
		pool.setConnectionTimeout(TestTimeouts.MILLIS);
		return pool;
	}

	private static String value(DataSource dataSource, String query) throws SQLException {
		try (Connection connection = dataSource.getConnection()) {
			return SessionSql.value(connection, query);
		}
	}

	private static boolean isClosed(Connection connection) {
		try {
			return connection.isClosed() || !connection.isValid(0);
		}
		catch (SQLException ex) {
			return true;
		}
	}

	/** Chooses the schema for c3p0. */
	public static class Customizer extends AbstractConnectionCustomizer {

		@Override
		public void onAcquire(Connection connection, String pool) throws SQLException {
			connection.setSchema("INFORMATION_SCHEMA");
		}

	}

	/** Runs a statement on each connection that the pool hands out. */
	public static class Changing extends JdbcInterceptor {

		@Override
		public void reset(ConnectionPool pool, PooledConnection connection) {
			try {
				if (connection != null) {
					SessionSql.run(connection.getConnection(), getProperties().get("sql").getValue());
				}
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
		}

	}

}
