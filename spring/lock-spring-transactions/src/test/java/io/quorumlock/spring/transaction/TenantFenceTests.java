package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Fenced transactions with a schema, a database or a role for each tenant. */
@Tag("gate")
class TenantFenceTests {

	private static final LockName LOCK = LockName.of("payments");

	private static final LockName ROLE = LockName.ofRole("cashier");

	private static PostgresDatabase postgres;

	private final AtomicReference<String> route = new AtomicReference<>();

	private TenantDatabase database;

	private DataSource dataSource;

	private JdbcTemplate jdbc;

	private TransactionTemplate transactions;

	private String acme;

	@BeforeAll
	static void start() {
		postgres = PostgresDatabase.create();
	}

	@AfterAll
	static void stop() {
		if (postgres != null) {
			postgres.close();
		}
	}

	static Stream<String> servers() {
		return TransactionFenceTests.servers();
	}

	static Stream<String> databases() {
		return TransactionFenceTests.databases();
	}

	private void use(String product) {
		this.database = new TenantDatabase(product, postgres);
		this.acme = this.database.schema("Acme");
		use(this.database.dataSource());
	}

	private void use(DataSource dataSource) {
		this.dataSource = dataSource;
		this.jdbc = new JdbcTemplate(dataSource);
		this.transactions = this.database.fenced(new DataSourceTransactionManager(dataSource), dataSource);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void holdersMeetAtOneRowWhateverTheirTenants(String product) {
		use(product);
		pay(this.database.shared(), 1);
		pay(this.acme, 3);
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> pay(this.database.shared(), 2));
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> pay(this.acme, 2));
		assertThat(this.database.payments(this.acme)).containsExactly(3);
		assertThat(this.database.tokens(this.database.shared())).containsExactly(3L);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void tableOfATenantIsUsedTooAsByTheLastRelease(String product) throws SQLException {
		use(product);
		this.database.addFenceTable(this.acme);
		pay(this.database.shared(), 1);
		pay(this.acme, 3);
		assertThat(this.database.tokens(this.database.shared())).containsExactly(3L);
		try (Connection former = this.dataSource.getConnection()) {
			Fence unqualified = new Fence("lock_");
			assertThat(unqualified.enter(former, Fence.State.NEW, "payments", 2, 0)).isEqualTo(Fence.Outcome.REFUSED);
			assertThat(unqualified.enter(former, Fence.State.NEW, "payments", 5, 0)).isEqualTo(Fence.Outcome.ENTERED);
			former.commit();
		}
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> pay(this.acme, 4));
		assertThat(this.database.payments(this.acme)).containsExactly(3);
	}

	@ParameterizedTest
	@MethodSource("servers")
	void usualTransactionDoesNotLookForTheTable(String product) {
		use(product);
		boolean isPostgres = product.equals("postgresql");
		String schema = isPostgres ? this.acme : this.database.shared();
		pay(schema, 1);
		this.database.statements();
		pay(schema, 2);
		// The payment and the fence, whose savepoint is a statement of its own on MySQL
		assertThat(this.database.statements()).isEqualTo(isPostgres ? 2 : 3);
		locked(2, () -> insert(3));
		assertThat(this.database.statements()).isEqualTo(2);
	}

	/** Looking for the table must not fix the snapshot before the wait. */
	@ParameterizedTest
	@MethodSource("servers")
	void nextHolderSeesWhatTheFormerOneCommitsMeanwhile(String product) {
		use(product);
		String waiting = switch (product) {
			case "postgresql" -> "pg_stat_activity where wait_event_type = 'Lock' and datname = current_database()";
			case "mariadb" -> "information_schema.global_status where variable_name = "
					+ "'innodb_row_lock_current_waits' and variable_value > 0";
			default -> "performance_schema.data_lock_waits";
		};
		List<CompletableFuture<Void>> next = new ArrayList<>();
		this.database.choose(this.acme);
		locked(1, () -> {
			insert(1);
			next.add(CompletableFuture.runAsync(() -> {
				this.database.choose(this.acme);
				locked(2, () -> insert(10 + this.jdbc.queryForObject("select count(*) from paid", Integer.class)));
			}, (task) -> new Thread(task).start()));
			Await.until("the next holder waits",
					() -> next.get(0).isDone() || !new JdbcTemplate(new DriverManagerDataSource(this.database.url()))
						.queryForList("select 1 from " + waiting)
						.isEmpty());
		});
		next.get(0).join();
		assertThat(this.database.payments(this.acme)).containsExactly(1, 11);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void transactionWithinASuspendedOnePassesTheTablesThatAreLeft(String product) {
		use(product);
		this.database.addFenceTable(this.acme);
		pay(this.database.shared(), 1);
		this.transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		locked(2, () -> pay(this.acme, 2));
		assertThat(this.database.tokens(this.acme)).containsExactly(2L);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void missingTableIsExplained(String product) {
		use(product);
		pay(this.database.shared(), 1);
		this.database.admin().execute("drop table " + this.database.quote(this.database.shared()) + ".lock_fence");
		assertThatExceptionOfType(InvalidDataAccessResourceUsageException.class).isThrownBy(() -> pay(this.acme, 2))
			.withMessageContainingAll("lock 'payments'", this.database.quote(this.database.shared()) + ".lock_fence",
					"'" + this.acme + "'", "io/quorumlock/jdbc/fence-", "grant select", "lock.jdbc.table-prefix",
					"lock.fence-transactions");
		assertThat(this.database.payments(this.acme)).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("databases")
	void prefixThatNamesASchemaIsTheOnlyTable(String product) throws SQLException {
		use(product);
		this.database.addFenceTable(this.acme);
		this.database.admin().execute("create schema Infra");
		TransactionFence fence = everyDatabase("Infra.Shop_");
		pay(this.acme, 1);
		pay(this.acme, 3);
		this.transactions.executeWithoutResult((status) -> fence.join(TenantDatabase.lease(LOCK, 4)));
		assertThat(this.database.admin().queryForList("select token from Infra.Shop_fence", Long.class))
			.containsExactly(4L);
		assertThat(this.database.tokens(this.acme)).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("databases")
	void withLocksElsewhereTheTableOfTheStartupIsShared(String product) throws SQLException {
		use(product);
		everyDatabase("lock_");
		pay(this.acme, 1);
		assertThat(this.database.tokens(this.database.shared())).containsExactly(1L);
	}

	/** As with {@code lock.fence-transactions: true}. */
	private TransactionFence everyDatabase(String prefix) throws SQLException {
		TransactionFence fence = new TransactionFence(new Fence(prefix), null, (any) -> null,
				(lock) -> List.of(lock.name()), Ticker.system(), TenantDatabase::never, null);
		fence.prepare(this.dataSource);
		this.transactions = TenantDatabase.fenced(new DataSourceTransactionManager(this.dataSource), fence);
		return fence;
	}

	@Test
	void roleWithoutPermissionIsFencedAsTheUserThatHasLoggedInAndKeepsItsRole() {
		use("postgresql");
		pay(this.acme, 1);
		String schema = this.database.quote(this.acme);
		postgres.execute("create role tenant_clerk; grant usage on schema " + schema + " to tenant_clerk");
		this.database.chooseWith("set local role tenant_clerk; set local search_path to " + schema);
		List<String> users = new ArrayList<>();
		Runnable work = () -> users
			.add(this.jdbc.queryForObject("select current_user || '/' || current_schema()", String.class));
		locked(3, work);
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> locked(2, work));
		// The first transaction of a leader commits its token
		TenantDatabase.locked(ROLE, 3, this.transactions, work);
		assertThat(users).hasSize(3).containsOnly("tenant_clerk/" + this.acme);
		assertThat(this.database.tokens(this.database.shared())).containsExactly(3L, 3L);
	}

	@Test
	void userWithoutPermissionIsNamed() {
		use("postgresql");
		postgres.execute("create role tenant_without_fence login");
		use(new DriverManagerDataSource(postgres.url().replace("user=postgres", "user=tenant_without_fence")));
		assertThatExceptionOfType(InvalidDataAccessResourceUsageException.class)
			.isThrownBy(() -> locked(1, () -> this.jdbc.execute("select 1")))
			.withMessageContainingAll("'tenant_without_fence'", "schema 'public'", "usage on its schema");
	}

	@Test
	@Installed("mariadbd")
	@Tag("slow")
	void userThatMayOnlyReadTheSharedTableUsesItsOwn() {
		use("mariadb");
		this.database.addFenceTable(this.acme);
		JdbcTemplate admin = this.database.admin();
		admin.execute("create user reads_shared_fence@'127.0.0.1'");
		admin.execute("grant all on " + this.database.quote(this.acme) + ".* to reads_shared_fence@'127.0.0.1'");
		admin.execute("grant select on *.* to reads_shared_fence@'127.0.0.1'");
		use(new DriverManagerDataSource(this.database.url().replaceFirst("/test_.*", "/"), "reads_shared_fence", "") {

			@Override
			public Connection getConnection() throws SQLException {
				Connection connection = super.getConnection();
				connection.setCatalog(TenantFenceTests.this.acme);
				return connection;
			}

		});
		locked(1, () -> insert(1));
		assertThat(this.database.tokens(this.acme)).containsExactly(1L);
		assertThat(this.database.tokens(this.database.shared())).isEmpty();
	}

	@Test
	void lazyProxyPicksItsTargetOnlyAtTheFirstStatement() {
		use("postgresql");
		use(lazy(Map.of("acme", this.dataSource)));
		this.database.choose(this.acme);
		locked(9, () -> {
		});
		locked(2, () -> {
			this.route.set("acme");
			assertThat(this.jdbc.queryForList(
					"select token from " + this.database.quote(this.database.shared()) + ".lock_fence", Long.class))
				.containsExactly(2L);
			insert(2);
		});
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> locked(1, () -> {
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> insert(1));
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> insert(1));
		}));
		assertThat(this.database.payments(this.acme)).containsExactly(2);
	}

	@Test
	void routerBehindALazyProxyCanStillBeCastToAddATenant() {
		use("postgresql");
		DataSource pool = this.dataSource;
		use(lazy(Map.of("first", pool)));
		this.database.choose(this.acme);
		locked(1, () -> queryAt("first"));
		DataSource target = ((LazyConnectionDataSourceProxy) this.dataSource).getTargetDataSource();
		assertThat(target).isInstanceOf(WatchedDataSource.class);
		((AbstractRoutingDataSource) target).setTargetDataSources(Map.of("second", pool));
		((AbstractRoutingDataSource) target).afterPropertiesSet();
		locked(2, () -> {
			this.route.set("second");
			insert(2);
		});
		assertThat(this.database.payments(this.acme)).containsExactly(2);
	}

	@Test
	void lazyConnectionThatAnotherThreadUsesFirstIsNotCommitted() {
		use("postgresql");
		use(lazy(Map.of("acme", this.dataSource)));
		this.route.set("acme");
		assertThatIllegalStateException().isThrownBy(() -> locked(1, () -> {
			Connection connection = DataSourceUtils.getConnection(this.dataSource);
			CompletableFuture.runAsync(() -> {
				try {
					connection.createStatement().close();
				}
				catch (SQLException ex) {
					throw new AssertionError(ex);
				}
			}).join();
		})).withMessageContaining("cannot be fenced");
	}

	@Test
	void routerToAnotherDatabaseNeedsATableThere() throws SQLException {
		use("postgresql");
		try (PostgresDatabase other = PostgresDatabase.create()) {
			DataSource secondPool = new DriverManagerDataSource(postgres.url() + "&ApplicationName=second");
			use(lazy(Map.of("first", this.dataSource, "second", secondPool, "other", other.dataSource())));
			this.transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
			Runnable nested = () -> locked(1, () -> {
				queryAt("first");
				locked(1, () -> queryAt("second"));
				locked(1, () -> queryAt("other"));
			});
			assertThatExceptionOfType(InvalidDataAccessResourceUsageException.class).isThrownBy(nested::run)
				.withMessageContaining("schema 'public' of database '" + other.name() + "'");
			try (Connection connection = other.dataSource().getConnection()) {
				new Fence("lock_").createTable(connection);
			}
			nested.run();
			assertThat(other.query("select token from lock_fence")).containsExactly("1");
		}
	}

	@Test
	void routerThatIsNotFencedIsReportedOnce() {
		use("h2");
		use(router(Map.of("acme", this.dataSource)));
		this.route.set("acme");
		try (Warnings warnings = new Warnings(TransactionFence.class)) {
			pay(this.acme, 1);
			pay(this.acme, 2);
			assertThat(warnings.messages()).singleElement()
				.asString()
				.contains("not fenced", "lock.fence-transactions");
		}
	}

	/** The reference describes this limit and its alternative. */
	@Test
	void isolationIsChosenWithTheTransactionAndNotWithAStatement() {
		use("postgresql");
		use(new DriverManagerDataSource(postgres.url()));
		assertThatExceptionOfType(DataAccessException.class)
			.isThrownBy(() -> locked(1, () -> this.jdbc.execute("set transaction isolation level serializable")));
		this.transactions.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
		locked(2, () -> assertThat(this.jdbc.queryForObject("show transaction_isolation", String.class))
			.isEqualTo("serializable"));
	}

	private DataSource lazy(Map<Object, Object> targets) {
		LazyConnectionDataSourceProxy lazy = new LazyConnectionDataSourceProxy();
		lazy.setDefaultAutoCommit(true);
		lazy.setDefaultTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
		lazy.setTargetDataSource(router(targets));
		return lazy;
	}

	/** A router that fails as long as no route is set. */
	private DataSource router(Map<Object, Object> targets) {
		AbstractRoutingDataSource router = new AbstractRoutingDataSource() {

			@Override
			protected Object determineCurrentLookupKey() {
				return TenantFenceTests.this.route.get();
			}

		};
		router.setTargetDataSources(targets);
		router.afterPropertiesSet();
		return router;
	}

	private void queryAt(String target) {
		this.route.set(target);
		this.jdbc.execute("select 1");
	}

	private void pay(String schema, int token) {
		this.database.choose(schema);
		locked(token, () -> insert(token));
	}

	private void insert(int id) {
		this.jdbc.update("insert into paid values (" + id + ")");
	}

	private void locked(long token, Runnable work) {
		TenantDatabase.locked(LOCK, token, this.transactions, work);
	}

}
