package io.quorumlock.spring.transaction;

import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceSweep;
import io.quorumlock.jdbc.fence.FenceWaitMode;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.lock.advice.LockedProxies;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.BDDMockito;
import org.mockito.Mockito;

import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.StatementCallback;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * A former holder is frozen in a transaction that has locked its row of the fence table
 * and a row of the application. The next holder has a pool of one connection.
 */
@Tag("gate")
class FenceWaitTests {

	private static final LockName LOCK = LockName.of("account");

	private static final Duration SHORT = Duration.ofSeconds(1);

	private static final String DEPOSIT = "update account set balance = balance + 1";

	private final List<AutoCloseable> opened = new ArrayList<>();

	private final Set<Runnable> delayed = ConcurrentHashMap.newKeySet();

	private final HikariDataSource pool = new HikariDataSource();

	private String database;

	private String url;

	private FenceWaitMode mode = FenceWaitMode.AUTO;

	private JdbcTemplate observer;

	static Stream<String> servers() {
		return TransactionFenceTests.servers();
	}

	static Stream<Arguments> allUses() {
		return TransactionFenceTests.databases()
			.flatMap((database) -> Stream.of(Use.values()).map((use) -> Arguments.of(database, use)));
	}

	@AfterEach
	void close() throws Exception {
		this.pool.close();
		for (AutoCloseable each : this.opened) {
			each.close();
		}
	}

	@ParameterizedTest
	@CsvSource({ "postgresql, RUNNING", "postgresql, LAZY", "h2, NEW" })
	void callEndsAndLeavesNothingBehind(String product, Use use) throws SQLException {
		start(product);
		this.pool.setMaximumPoolSize((use == Use.SUSPENDING) ? 2 : 1);
		if (use != Use.FIRST_TOKEN) {
			freeze("account", 1).commit();
		}
		Connection frozen = freeze("account", 2);
		jdbc(frozen).update(DEPOSIT);
		List<Object> before = timeouts(this.pool);
		Throwable thrown = catchThrowable(() -> deposit(use, SHORT));
		assertThat(thrown).isInstanceOf(CannotAcquireLockException.class)
			.isInstanceOf(FenceTimeoutException.class)
			.hasMessageContainingAll("account", "lock.fence-wait-time")
			.hasNoSuppressedExceptions();
		if (product.equals("postgresql")) {
			assertThat(thrown).hasMessageContaining("idle_in_transaction_session_timeout");
			if (use != Use.SECOND_LOCK) {
				assertThat(thrown).hasMessageContaining(session(frozen));
			}
		}
		assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
		assertThat(this.pool.getHikariPoolMXBean().getActiveConnections()).isZero();
		assertThat(timeouts(this.pool)).isEqualTo(before);
		frozen.commit();
		assertThat(this.observer.queryForList("select id from booking")).isEmpty();
		deposit(use, TestTimeouts.LIMIT);
		assertThat(this.observer.queryForObject("select balance from account", Integer.class)).isEqualTo(2);
	}

	@Tag("slow")
	@ParameterizedTest
	@MethodSource("allUses")
	void callEndsOnEachDatabaseAndInEachUse(String product, Use use) throws SQLException {
		callEndsAndLeavesNothingBehind(product, use);
	}

	@Tag("slow")
	@ParameterizedTest
	@EnumSource
	void serverOfPostgresEndsTheCallInEachUse(Use use) throws SQLException {
		this.mode = FenceWaitMode.SERVER;
		callEndsAndLeavesNothingBehind("postgresql", use);
	}

	@Test
	void spareConnectionTellsWhichOfSeveralFrozenSessionsBlocks() throws SQLException {
		start("postgresql");
		this.pool.setMaximumPoolSize(2);
		Connection other = freeze("other", 1);
		Connection frozen = freeze("account", 1);
		CompletableFuture<Throwable> next = CompletableFuture.supplyAsync(
				() -> catchThrowable(() -> deposit(Use.NEW, TestTimeouts.LIMIT)), (task) -> new Thread(task).start());
		String waiting = " from pg_stat_activity where wait_event_type = 'Lock' and datname = current_database()";
		Await.until("the next holder waits", () -> !this.observer.queryForList("select pid" + waiting).isEmpty());
		this.delayed.forEach(Runnable::run);
		// As the server does when the time is over
		this.observer.execute("select pg_cancel_backend(pid)" + waiting);
		assertThat(next.join()).hasMessageContaining(session(frozen)).hasMessageNotContaining(session(other));
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.spring.transaction.TransactionFenceTests#databases")
	void statementsOfTheApplicationKeepTheirTimeouts(String product) throws SQLException {
		start(product);
		new JdbcTemplate(this.pool).execute(switch (product) {
			case "postgresql" -> "set lock_timeout = '701s'; set statement_timeout = '702s'";
			case "mariadb" -> "set innodb_lock_wait_timeout = 701, max_statement_time = 702";
			case "mysql" -> "set innodb_lock_wait_timeout = 701, max_execution_time = 702000";
			default -> "set query_timeout 702000";
		});
		List<Object> before = timeouts(this.pool);
		TenantDatabase.locked(LOCK, 1, transactions(this.pool),
				() -> assertThat(timeouts(this.pool)).isEqualTo(before));
	}

	@Test
	void statementsOfTheApplicationKeepTheirTimeoutsIfTheServerLimitsTheWait() throws SQLException {
		this.mode = FenceWaitMode.SERVER;
		statementsOfTheApplicationKeepTheirTimeouts("postgresql");
	}

	/** The numbers are those of the fence without a limit. */
	@ParameterizedTest
	@MethodSource("servers")
	void limitCostsNoRoundTrip(String product) throws SQLException {
		start(product);
		boolean postgres = product.equals("postgresql");
		DataSource single = new SingleConnectionDataSource(
				open(DriverManager
					.getConnection(this.url + (postgres ? "&socketFactory=" + CountedSockets.class.getName() : ""))),
				true);
		JdbcTemplate jdbc = new JdbcTemplate(single);
		TransactionTemplate transactions = transactions(single);
		LongSupplier requests = postgres ? CountedSockets.ROUND_TRIPS::get
				: () -> jdbc.queryForObject("show session status like 'Questions'", (row, index) -> row.getLong(2));
		TenantDatabase.locked(LOCK, 1, transactions, () -> jdbc.update(DEPOSIT));
		long start = requests.getAsLong();
		transactions.executeWithoutResult((status) -> jdbc.update(DEPOSIT));
		long middle = requests.getAsLong();
		TenantDatabase.locked(LOCK, 2, transactions, () -> jdbc.update(DEPOSIT));
		assertThat(requests.getAsLong() - middle - (middle - start)).isEqualTo(postgres ? 1 : 2);
	}

	/**
	 * The driver prepares a statement on the server when it is used for the fifth time.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "prepareThreshold=5", "prepareThreshold=0", "preferQueryMode=simple",
			"preferQueryMode=extendedForPrepared", "autosave=always&cleanupSavepoints=true", "stringtype=unspecified" })
	void serverOfPostgresEndsTheWaitIfCancelRequestsAreLost(String option) throws SQLException {
		start("postgresql");
		this.mode = FenceWaitMode.SERVER;
		FaultProxy proxy = open(FaultProxy.start(URI.create(this.url.substring("jdbc:".length())).getPort()));
		DataSource single = new SingleConnectionDataSource(
				open(DriverManager.getConnection(this.url.replaceFirst(":\\d+/", ":" + proxy.port() + "/") + "&"
						+ option + "&socketFactory=" + CountedSockets.class.getName())),
				true);
		// The open connection stays, but a cancel request needs a new one
		FaultProxy nowhere = open(FaultProxy.start(proxy.port()));
		nowhere.refuse();
		proxy.redirect(nowhere.port());
		JdbcTemplate jdbc = new JdbcTemplate(single);
		jdbc.execute("set lock_timeout = '1h'");
		TransactionFence fence = fence(single, SHORT);
		TransactionTemplate transactions = fenced(new DataSourceTransactionManager(single), fence);
		List<Long> roundTrips = new ArrayList<>();
		for (long turn = 0; turn < 24; turn++) {
			long before = CountedSockets.ROUND_TRIPS.get();
			// Raises the token and reads it in turn
			TenantDatabase.locked(LOCK, 1 + turn / 2, transactions,
					() -> roundTrips.add(CountedSockets.ROUND_TRIPS.get() - before));
		}
		assertThat(roundTrips.subList(1, roundTrips.size())).containsOnly(1L);
		transactions.executeWithoutResult((status) -> {
			jdbc.execute("set local lock_timeout = '2h'");
			fence.join(TenantDatabase.lease(LOCK, 20));
			assertThat(jdbc.queryForObject("show lock_timeout", String.class)).isEqualTo("2h");
		});
		freeze("account", 21);
		assertThatExceptionOfType(CannotAcquireLockException.class)
			.isThrownBy(() -> TenantDatabase.locked(LOCK, 22, transactions, new Accounts()::mustNotRun))
			.withMessageContaining("lock.fence-wait-time");
		assertThat(jdbc.queryForObject("show lock_timeout", String.class)).isEqualTo("1h");
	}

	@ParameterizedTest
	@CsvSource({ "lock_timeout, SERVER", "statement_timeout, SERVER", "lock_timeout, CLIENT",
			"statement_timeout, CLIENT" })
	void shorterTimeoutOfTheApplicationEndsTheWait(String setting, FenceWaitMode waitMode) throws SQLException {
		start("postgresql");
		this.mode = waitMode;
		this.pool.setConnectionInitSql("set " + setting + " = '500ms'");
		freeze("account", 1);
		assertThatExceptionOfType(CannotAcquireLockException.class)
			.isThrownBy(() -> deposit(Use.NEW, Duration.ofDays(30)));
	}

	/** A trigger stands for a series of waits, each of which is below the limit. */
	@ParameterizedTest
	@EnumSource(names = { "SERVER", "CLIENT" })
	void limitCountsForTheWholeStatementOnPostgres(FenceWaitMode waitMode) throws SQLException {
		start("postgresql");
		this.mode = waitMode;
		this.observer.execute("""
				create function linger() returns trigger language plpgsql as 'begin perform pg_sleep(3600); end';
				create trigger linger before insert on lock_fence execute function linger()""");
		assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(() -> deposit(Use.NEW, SHORT));
	}

	@Test
	@Installed("mariadbd")
	void mariaDbGetsNoSetStatement() throws SQLException {
		start("mariadb");
		this.observer.execute("set global log_output = 'TABLE', global general_log = on");
		try {
			deposit(Use.NEW, SHORT);
			freeze("account", 3);
			assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(() -> deposit(Use.NEW, SHORT));
			this.observer.update("insert into lock_fence values ('old', 1, now() - interval 8 day)");
			try (Connection connection = this.pool.getConnection()) {
				new FenceSweep(new Fence("lock_"), null).step(connection);
			}
		}
		finally {
			this.observer.execute("set global general_log = off");
		}
		assertThat(this.observer.queryForList("select argument from mysql.general_log", String.class))
			.anyMatch((sql) -> sql.contains("on duplicate key"))
			.anyMatch((sql) -> sql.contains("skip locked"))
			.noneMatch((sql) -> sql.toLowerCase(Locale.ROOT).contains("set statement"));
	}

	@Test
	void defaultIsThirtySecondsOrTheLongerWaitTimeOfTheCall() {
		try (QuorumLockManager locks = new H2Locks().connect("one", Duration.ofSeconds(40))) {
			Accounts accounts = LockedProxies.of(locks, new Accounts());
			Ticker ticker = Mockito.mock();
			assertThat(new FenceWait(null, accounts.hasty(), ticker).secondsLeft()).isEqualTo(30);
			assertThat(new FenceWait(null, accounts.ordinary(), ticker).secondsLeft()).isEqualTo(40);
			assertThat(new FenceWait(SHORT, accounts.waitsLong(), ticker).secondsLeft()).isOne();
			FenceWait wait = new FenceWait(null, accounts.waitsLong(), ticker);
			BDDMockito.given(ticker.nanos())
				.willReturn(0L, Duration.ofMillis(20_500).toNanos(), Duration.ofHours(1).toNanos());
			assertThat(List.of(wait.secondsLeft(), wait.secondsLeft(), wait.secondsLeft())).containsExactly(120, 100,
					1);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void anotherThreadSeesWhetherALeaseHasAnOpenTransaction(boolean fails) throws SQLException {
		start("h2");
		TransactionFence fence = fence(this.pool, TestTimeouts.LIMIT);
		List<Boolean> answers = new ArrayList<>();
		Throwable thrown = catchThrowable(
				() -> TenantDatabase.locked(LOCK, 7, fenced(new DataSourceTransactionManager(this.pool), fence), () -> {
					answers.addAll(CompletableFuture.supplyAsync(
							() -> List.of(fence.hasOpenTransaction(LOCK, 7), fence.hasOpenTransaction(LOCK, 6),
									fence.hasOpenTransaction(LockName.of("other"), 7)),
							(task) -> new Thread(task).start())
						.join());
					if (fails) {
						throw new IllegalStateException();
					}
				}));
		assertThat(thrown != null).isEqualTo(fails);
		assertThat(answers).containsExactly(true, false, false);
		assertThat(fence.hasOpenTransaction(LOCK, 7)).isFalse();
	}

	@Test
	void refusalResumesTheSuspendedTransactionAndTellsOtherListeners() throws SQLException {
		start("h2");
		this.pool.setMaximumPoolSize(2);
		freeze("account", 2).commit();
		TransactionTemplate transactions = transactions(this.pool);
		transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		TransactionExecutionListener other = Mockito.mock();
		transactions.executeWithoutResult((outer) -> {
			((DataSourceTransactionManager) transactions.getTransactionManager()).addListener(other);
			assertThatExceptionOfType(LeaseLostException.class)
				.isThrownBy(() -> TenantDatabase.locked(LOCK, 1, transactions, new Accounts()::mustNotRun));
			new JdbcTemplate(this.pool).update("insert into booking values (1)");
			assertThat(this.observer.queryForList("select id from booking")).isEmpty();
		});
		assertThat(this.observer.queryForList("select id from booking")).hasSize(1);
		assertThat(Mockito.mockingDetails(other).getInvocations()).extracting((call) -> call.getMethod().getName())
			.containsExactly("beforeBegin", "afterBegin", "beforeRollback", "afterRollback", "beforeCommit",
					"afterCommit");
	}

	private void start(String product) throws SQLException {
		this.database = product;
		if (product.startsWith("m")) {
			Assumptions.assumeTrue(Programs.find(product + "d").isPresent(), product + " is not installed");
		}
		this.url = switch (product) {
			case "postgresql" -> open(PostgresDatabase.create()).url();
			case "mariadb" -> SharedDatabases.mariaDb();
			case "mysql" -> SharedDatabases.mySql();
			default -> "jdbc:h2:mem:" + UUID.randomUUID() + ";LOCK_TIMEOUT=3600000";
		};
		Connection admin = open(DriverManager.getConnection(this.url));
		new Fence("lock_").createTable(admin);
		this.observer = jdbc(admin);
		this.observer.execute("create table account (balance int)");
		this.observer.execute("create table booking (id int)");
		this.observer.execute("insert into account values (0)");
		this.pool.setJdbcUrl(this.url);
		this.pool.setMaximumPoolSize(1);
		this.pool.setConnectionTimeout(TestTimeouts.MILLIS);
		if (product.startsWith("m")) {
			this.pool.setConnectionInitSql("set innodb_lock_wait_timeout = 3600");
		}
	}

	private Connection freeze(String name, long token) throws SQLException {
		Connection connection = open(DriverManager.getConnection(this.url));
		connection.setAutoCommit(false);
		new Fence("lock_").enter(connection, Fence.State.NEW, name, token, 0);
		return connection;
	}

	private void deposit(Use use, Duration limit) {
		DataSource dataSource = switch (use) {
			case LAZY, LAZY_RUNNING -> new LazyConnectionDataSourceProxy(new DelegatingDataSource(this.pool));
			case LAZY_POOL -> new LazyConnectionDataSourceProxy(this.pool);
			default -> this.pool;
		};
		TransactionFence fence = fence(dataSource, limit);
		TransactionTemplate transactions = fenced(
				(use == Use.JPA) ? jpa() : new DataSourceTransactionManager(dataSource), fence);
		transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		JdbcTemplate jdbc = new JdbcTemplate(dataSource);
		// Even a method that swallows exceptions must neither wait again nor commit
		Runnable method = () -> {
			Throwable unused = catchThrowable(() -> jdbc.update("insert into booking values (1)"));
			unused = catchThrowable(() -> jdbc.update(DEPOSIT));
		};
		Runnable lockInside = () -> {
			if (use != Use.LAZY_RUNNING) {
				jdbc.update("insert into booking values (2)");
			}
			if (catchThrowable(() -> fence.join(TenantDatabase.lease(LOCK, 3))) == null) {
				method.run();
			}
		};
		switch (use) {
			case RUNNING, LAZY_RUNNING -> transactions.executeWithoutResult((status) -> lockInside.run());
			case SECOND_LOCK -> TenantDatabase.locked(LockName.of("accounts"), 3, transactions, lockInside);
			case SUSPENDING ->
				transactions.executeWithoutResult((status) -> TenantDatabase.locked(LOCK, 3, transactions, method));
			case LEADER -> TenantDatabase.locked(LockName.ofRole("account"), 3, transactions, method);
			default -> TenantDatabase.locked(LOCK, 3, transactions, method);
		}
	}

	private JpaTransactionManager jpa() {
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(this.pool);
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.setManagedTypes(PersistenceManagedTypes.of(JpaFenceTests.Account.class.getName()));
		factory.afterPropertiesSet();
		return new JpaTransactionManager(open(factory.getObject()));
	}

	private TransactionTemplate transactions(DataSource dataSource) {
		return fenced(new DataSourceTransactionManager(dataSource), fence(dataSource, TestTimeouts.LIMIT));
	}

	private static TransactionTemplate fenced(AbstractPlatformTransactionManager manager, TransactionFence fence) {
		manager.addListener(new LeaseTransactionListener(() -> fence).boundTo(manager));
		return new TransactionTemplate(manager);
	}

	private TransactionFence fence(DataSource dataSource, Duration limit) {
		String schema = this.observer.execute((ConnectionCallback<String>) new Fence("lock_")::schemaOfTable);
		return new TransactionFence(new Fence("lock_", this.mode), dataSource, (any) -> schema,
				(lock) -> List.of(lock.isRole() ? "account" : lock.name()), Ticker.system(), (task) -> {
					this.delayed.add(task);
					return () -> this.delayed.remove(task);
				}, limit);
	}

	private List<Object> timeouts(DataSource dataSource) {
		JdbcTemplate jdbc = new JdbcTemplate(dataSource);
		return List.of(jdbc.execute((StatementCallback<Integer>) Statement::getQueryTimeout),
				jdbc.queryForMap(switch (this.database) {
					case "postgresql" ->
						"select current_setting('lock_timeout') a, current_setting('statement_timeout') b";
					case "mariadb" -> "select @@innodb_lock_wait_timeout, @@max_statement_time";
					case "mysql" -> "select @@innodb_lock_wait_timeout, @@max_execution_time";
					default -> "select lock_timeout()";
				}));
	}

	private <T extends AutoCloseable> T open(T resource) {
		this.opened.add(0, resource);
		return resource;
	}

	private static String session(Connection connection) {
		return "session " + jdbc(connection).queryForObject("select pg_backend_pid()", Integer.class) + " of ";
	}

	private static JdbcTemplate jdbc(Connection connection) {
		return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
	}

	/** With the first token, the frozen holder has inserted the row of the lock. */
	enum Use {

		NEW, FIRST_TOKEN, RUNNING, SECOND_LOCK, SUSPENDING, LEADER, LAZY, LAZY_RUNNING, LAZY_POOL, JPA

	}

	static class Accounts {

		public void mustNotRun() {
			throw new AssertionError("The method has run");
		}

		@DistributedLock(name = "hasty", waitTime = "29s")
		public List<Lease> hasty() {
			return LeaseScope.all();
		}

		@DistributedLock("ordinary")
		public List<Lease> ordinary() {
			return LeaseScope.all();
		}

		@DistributedLock(name = "waitsLong", waitTime = "2m")
		public List<Lease> waitsLong() {
			return LeaseScope.all();
		}

	}

}
