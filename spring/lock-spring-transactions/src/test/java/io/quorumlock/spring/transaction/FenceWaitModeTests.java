package io.quorumlock.spring.transaction;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceBlockerFinder;
import io.quorumlock.jdbc.fence.FenceSweep;
import io.quorumlock.jdbc.fence.FenceWaitMode;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests who limits the wait at the fence, and that nothing makes RDS Proxy pin a session.
 * All connections lead to a local server, and only their metadata name other hosts.
 */
@Tag("gate")
class FenceWaitModeTests {

	private static final LockName LOCK = LockName.of("account");

	private static final String RDS_PROXY = "shop.proxy-abc123.eu-west-1.rds.amazonaws.com";

	private static final Pattern PINS = Pattern.compile("set_config|(^|;)\\s*set\\s");

	private final List<AutoCloseable> opened = new ArrayList<>();

	private final List<String> statements = new CopyOnWriteArrayList<>();

	private final HikariDataSource pool = new HikariDataSource();

	private final DataSource recorded = new DelegatingDataSource(this.pool) {

		@Override
		public Connection getConnection() throws SQLException {
			return recorded(Connection.class, super.getConnection());
		}

	};

	private PostgresDatabase postgres;

	private String url;

	private String reportedUrl;

	private JdbcTemplate admin;

	/** If it is set, a cancel request is not sent, and closes this connection. */
	private Connection insteadOfCancel;

	@AfterEach
	void close() throws Exception {
		this.pool.close();
		for (AutoCloseable each : this.opened) {
			each.close();
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			AUTO   | shop.proxy-abc123.eu-west-1.rds.amazonaws.com/shop                   | false
			AUTO   | rw.endpoint.proxy-abc123.us-gov-west-1.rds.amazonaws.com:5432/shop   | false
			AUTO   | Shop.Proxy-ABC123.rds.cn-north-1.amazonaws.com.cn./shop              | false
			AUTO   | db,shop.proxy-abc123.cn-north-1.rds.amazonaws.com.cn?user=shop       | false
			AUTO   | shop.cluster-abc123.eu-west-1.rds.amazonaws.com/shop                 | true
			AUTO   | proxy-shop.abc123.eu-west-1.rds.amazonaws.com/shop                   | true
			AUTO   | shop.proxy-abc123.eu-west-1.rds.amazonaws.com.example.org/shop       | true
			AUTO   | db/shop?ApplicationName=//a.proxy-abc123.eu-west-1.rds.amazonaws.com | true
			SERVER | shop.proxy-abc123.eu-west-1.rds.amazonaws.com/shop                   | true
			CLIENT | db/shop                                                              | false
			""")
	void addressOrSettingDecidesBeforeAnythingElseIsKnown(FenceWaitMode mode, String address, boolean pins)
			throws SQLException {
		startPostgres();
		this.reportedUrl = "jdbc:postgresql://" + address;
		try (Connection connection = this.recorded.getConnection()) {
			new Fence("lock_", mode).createTable(connection);
		}
		assertThat(hasPinned()).isEqualTo(pins);
	}

	@ParameterizedTest
	@CsvSource({ "AUTO, socketTimeout=0, false", "AUTO, socketTimeout=4000, false", "AUTO, socketTimeout=3600, true",
			"SERVER, socketTimeout=0, true" })
	void clientLimitsADirectConnectionThatCanWaitLongEnough(FenceWaitMode mode, String option, boolean pins)
			throws SQLException {
		startPostgres();
		this.pool.setJdbcUrl(this.url + "&" + option);
		transact(LOCK, 1, transactions(fence(mode, Duration.ofHours(1))));
		assertThat(hasPinned()).isEqualTo(pins);
	}

	@Test
	void serverLimitsTheWaitOfARunningTransactionOnADirectConnection() throws SQLException {
		startPostgres();
		TransactionFence fence = fence(FenceWaitMode.AUTO, TestTimeouts.LIMIT);
		transactions(fence).executeWithoutResult((status) -> fence.join(TenantDatabase.lease(LOCK, 1)));
		assertThat(hasPinned()).isTrue();
	}

	@Test
	void cancelRequestThatIsStillOnItsWayCannotHitTheApplication() throws SQLException {
		startPostgres();
		Connection frozen = connect();
		frozen.setAutoCommit(false);
		new Fence("lock_").enter(frozen, Fence.State.NEW, "account", 1, 0);
		this.insteadOfCancel = frozen;
		TransactionTemplate transactions = transactions(fence(FenceWaitMode.AUTO, Duration.ofSeconds(1)));
		String pid = "select pg_backend_pid()";
		int before = new JdbcTemplate(this.pool).queryForObject(pid, Integer.class);
		assertThatExceptionOfType(CannotAcquireLockException.class)
			.isThrownBy(() -> TenantDatabase.locked(LOCK, 2, transactions, new FenceWaitTests.Accounts()::mustNotRun));
		assertThat(new JdbcTemplate(this.pool).queryForObject(pid, Integer.class)).isNotEqualTo(before);
	}

	@Test
	@Installed("pgbouncer")
	void serverLimitsTheWaitBehindPgBouncer() throws SQLException {
		startPostgres();
		this.pool.setJdbcUrl(open(InstalledServer.pgBouncer(this.postgres)).url() + "&prepareThreshold=0");
		TransactionTemplate transactions = transactions(fence(FenceWaitMode.AUTO, TestTimeouts.LIMIT));
		for (long token = 1; token <= 3; token++) {
			transact(LOCK, token, transactions);
			assertThat(hasPinned()).isTrue();
		}
	}

	/** A load balancer does not show in the process id, so the first wait reveals it. */
	@Tag("slow")
	@ParameterizedTest
	@CsvSource({ "true, refused, false", "true, ignored, false", "true, refused, true", "false, refused, false" })
	void waitEndsIfCancelRequestsAreLost(boolean isRdsProxy, String cancel, boolean isRunning) throws SQLException {
		startPostgres();
		int port = URI.create(this.url.substring("jdbc:".length())).getPort();
		FaultProxy proxy = open(FaultProxy.start(port));
		this.pool.setJdbcUrl(this.url.replaceFirst(":\\d+/", ":" + proxy.port() + "/")
				+ "&options=-c%20client_connection_check_interval=100");
		this.reportedUrl = isRdsProxy ? "jdbc:postgresql://" + RDS_PROXY + "/shop" : null;
		TransactionFence fence = fence(FenceWaitMode.AUTO, Duration.ofSeconds(1));
		TransactionTemplate transactions = transactions(fence);
		this.pool.getConnection().close();
		// The open connection stays, but a cancel request needs a new one
		FaultProxy nowhere = open(FaultProxy.start(port));
		if (cancel.equals("refused")) {
			nowhere.refuse();
		}
		else {
			nowhere.halfOpen();
		}
		proxy.redirect(nowhere.port());
		Connection frozen = connect();
		frozen.setAutoCommit(false);
		new Fence("lock_").enter(frozen, Fence.State.NEW, "account", 1, 0);
		if (isRunning) {
			// Spring cannot roll back on a closed connection
			assertThatExceptionOfType(TransactionSystemException.class)
				.isThrownBy(
						() -> transactions.executeWithoutResult((status) -> fence.join(TenantDatabase.lease(LOCK, 2))))
				.matches((ex) -> ex.getApplicationException() instanceof CannotAcquireLockException);
		}
		else {
			assertThatExceptionOfType(CannotAcquireLockException.class)
				.isThrownBy(
						() -> TenantDatabase.locked(LOCK, 2, transactions, new FenceWaitTests.Accounts()::mustNotRun))
				.withMessageContaining("lock.fence-wait-time");
		}
		assertThat(hasPinned()).isFalse();
		assertThat(this.pool.getHikariPoolMXBean().getActiveConnections()).isZero();
		Await.until("the server has noticed the closed connection", () -> this.admin
			.queryForList(
					"select pid from pg_stat_activity where wait_event_type = 'Lock' and datname = current_database()")
			.isEmpty());
		proxy.redirect(port);
		nowhere.close();
		frozen.commit();
		Await.until("the next call passes", () -> passes(3, transactions));
		assertThat(hasPinned()).isEqualTo(!isRdsProxy);
	}

	@Test
	void leaderAndRefusedHolderDoNotPin() throws SQLException {
		startPostgres();
		this.reportedUrl = "jdbc:postgresql://" + RDS_PROXY + "/shop";
		TransactionTemplate transactions = transactions(fence(FenceWaitMode.AUTO, TestTimeouts.LIMIT));
		transact(LockName.ofRole("inbox"), 1, transactions);
		transact(LOCK, 2, transactions);
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> transact(LOCK, 1, transactions));
		assertThat(hasPinned()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "Tenant-A ,public", "\"a \"\"b\"\", {c}?;'\", \"$user\", public", "", "\"\"" })
	void searchPathOutlastsARollbackWithoutSetConfig(String path) throws SQLException {
		startPostgres();
		this.admin.execute("create schema \"tenant-a\"; create schema \"a \"\"b\"\", {c}?;'\"");
		try (Connection connection = this.recorded.getConnection()) {
			connection.setAutoCommit(false);
			JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
			jdbc.queryForObject("select set_config('search_path', ?, true)", String.class, path);
			String schemas = "select cast(current_schemas(false) as text)";
			String before = jdbc.queryForObject(schemas, String.class);
			this.statements.clear();
			Fence.rollBack(connection);
			assertThat(jdbc.queryForObject(schemas, String.class)).isEqualTo(before).isNotEqualTo("{public}");
			assertThat(this.statements).noneMatch((sql) -> sql.contains("set_config"));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "prepareThreshold=5", "preferQueryMode=simple", "autosave=always&cleanupSavepoints=true" })
	void cleanupOfPostgresSetsNothingAndLeavesALockedTableAlone(String option) throws SQLException {
		startPostgres();
		this.pool.setJdbcUrl(this.url + "&" + option);
		this.pool.setAutoCommit(false);
		this.reportedUrl = "jdbc:postgresql://" + RDS_PROXY + "/shop";
		this.admin.update("insert into lock_fence values ('old', 1, now() - interval '8 days'), ('new', 1, now())");
		try (Connection maintenance = connect(); Connection connection = this.recorded.getConnection()) {
			maintenance.setAutoCommit(false);
			new JdbcTemplate(new SingleConnectionDataSource(maintenance, true)).execute("lock table lock_fence");
			FenceSweep sweep = new FenceSweep(new Fence("lock_"), "public");
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> sweep.step(connection))
				.matches(FenceBlockerFinder::isTimeout);
			assertThat(this.admin.queryForList("select pid from pg_stat_activity where state like '%aborted%' "
					+ "and datname = current_database()"))
				.isEmpty();
			maintenance.rollback();
			Await.until("the sweep is complete", () -> completes(sweep, connection));
			assertThat(connection.getAutoCommit()).isFalse();
		}
		assertThat(this.admin.queryForList("select name from lock_fence", String.class)).containsOnly("new",
				"#cleanup");
		assertThat(hasPinned()).isFalse();
	}

	@Installed({ "mariadbd", "mysqld" })
	@ParameterizedTest
	@CsvSource({ "mariadb, k, 1", "mariadb, 東', 290", "mysql, k, 30", "mysql, 東', 290" })
	void cleanupOfMySqlSendsLessThan16Kilobytes(String product, String part, int times) throws SQLException {
		start(product.equals("mysql") ? SharedDatabases.mySql() : SharedDatabases.mariaDb());
		this.reportedUrl = "jdbc:mysql://" + RDS_PROXY + ":3306/shop";
		this.admin.update(
				"insert into lock_fence select concat(?, i), 1, now() - interval 8 day from (with recursive "
						+ "d (i) as (select 1 union all select i + 1 from d where i < 600) select i from d) n",
				part.repeat(times));
		this.admin.execute("truncate mysql.general_log");
		this.admin.execute("set global log_output = 'TABLE', global general_log = on");
		try (Connection connection = this.recorded.getConnection()) {
			FenceSweep sweep = new FenceSweep(new Fence("lock_"), null);
			Await.until("the sweep is complete", () -> completes(sweep, connection));
		}
		finally {
			this.admin.execute("set global general_log = off");
		}
		assertThat(this.admin.queryForList("select name from lock_fence", String.class)).containsOnly("#cleanup");
		assertThat(this.admin.queryForObject("select max(length(argument)) from mysql.general_log", Integer.class))
			.isBetween(4000, 16_000);
	}

	/** On a slow machine, a step may time out and has to be repeated. */
	private static boolean completes(FenceSweep sweep, Connection connection) {
		try {
			return sweep.step(connection).state() == FenceSweep.State.COMPLETE;
		}
		catch (SQLException ex) {
			assertThat((Throwable) ex).matches((any) -> FenceBlockerFinder.isTimeout(ex));
			return false;
		}
	}

	/** On a slow machine, a call may exceed a short limit although nothing blocks it. */
	private static boolean passes(long token, TransactionTemplate transactions) {
		try {
			transact(LOCK, token, transactions);
			return true;
		}
		catch (CannotAcquireLockException ex) {
			return false;
		}
	}

	/** Returns whether a statement since the last call would have pinned the session. */
	private boolean hasPinned() {
		assertThat(this.statements).isNotEmpty();
		boolean pins = this.statements.stream().anyMatch((sql) -> PINS.matcher(sql).find());
		this.statements.clear();
		return pins;
	}

	private void startPostgres() throws SQLException {
		this.postgres = open(PostgresDatabase.create());
		start(this.postgres.url());
	}

	private void start(String address) throws SQLException {
		this.url = address;
		Connection connection = connect();
		new Fence("lock_").createTable(connection);
		this.admin = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
		this.pool.setJdbcUrl(address);
		this.pool.setMaximumPoolSize(1);
		this.pool.setConnectionTimeout(TestTimeouts.MILLIS);
	}

	private TransactionFence fence(FenceWaitMode mode, Duration limit) {
		return new TransactionFence(new Fence("lock_", mode), this.recorded, (any) -> "public",
				(lock) -> List.of(lock.name()), Ticker.system(), TenantDatabase::never, limit);
	}

	private TransactionTemplate transactions(TransactionFence fence) {
		DataSourceTransactionManager manager = new DataSourceTransactionManager(this.recorded);
		manager.addListener(new LeaseTransactionListener(() -> fence).boundTo(manager));
		return new TransactionTemplate(manager);
	}

	private static void transact(LockName lock, long token, TransactionTemplate transactions) {
		TenantDatabase.locked(lock, token, transactions, () -> {
		});
	}

	private <T> T recorded(Class<T> type, Object target) {
		return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> method.getName().equals("equals") ? proxy == arguments[0]
						: call(target, method, arguments)));
	}

	private Object call(Object target, Method method, Object[] arguments) throws Throwable {
		if (method.getName().equals("getURL") && this.reportedUrl != null) {
			return this.reportedUrl;
		}
		if (method.getName().equals("cancel") && this.insteadOfCancel != null) {
			this.insteadOfCancel.close();
			return null;
		}
		if (method.getName().matches("prepareStatement|execute.*") && arguments != null) {
			this.statements.add((String) arguments[0]);
		}
		try {
			Object result = method.invoke(target, arguments);
			Class<?> type = method.getReturnType();
			return (Statement.class.isAssignableFrom(type) || type == DatabaseMetaData.class) ? recorded(type, result)
					: result;
		}
		catch (InvocationTargetException ex) {
			throw ex.getTargetException();
		}
	}

	private Connection connect() throws SQLException {
		return open(DriverManager.getConnection(this.url));
	}

	private <T extends AutoCloseable> T open(T resource) {
		this.opened.add(0, resource);
		return resource;
	}

}
