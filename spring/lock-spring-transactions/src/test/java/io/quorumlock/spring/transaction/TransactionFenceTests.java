package io.quorumlock.spring.transaction;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.time.Ticker;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.TransactionTimedOutException;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Two holders of one lock, the former of which was paused and does not know that it is
 * over.
 */
class TransactionFenceTests {

	private static final LockName LOCK = LockName.of("account");

	private static PostgresDatabase postgres;

	/** The URLs of the databases on installed servers. */
	private static final Map<String, String> installed = new HashMap<>();

	private final Executor threads = (task) -> new Thread(task).start();

	/** What the fence wants to do later. It is run only when a test says so. */
	private final Set<Runnable> delayed = ConcurrentHashMap.newKeySet();

	private DataSource dataSource;

	private JdbcTemplate jdbc;

	private TransactionFence fence;

	private TransactionTemplate transactions;

	/** Not in the transaction of the thread, which would always see the same. */
	private JdbcTemplate observer;

	/** Asks how many transactions wait for another one. */
	private String waiting;

	@BeforeAll
	static void start() {
		postgres = PostgresDatabase.create();
		Programs.find("mariadbd").ifPresent((found) -> installed.put("mariadb", SharedDatabases.mariaDb()));
		Programs.find("mysqld").ifPresent((found) -> installed.put("mysql", SharedDatabases.mySql()));
	}

	@AfterAll
	static void stop() {
		if (postgres != null) {
			postgres.close();
		}
	}

	/** MariaDB and MySQL have to be installed, so only CI uses them. */
	static Stream<String> servers() {
		return Programs.mayBeUsed() ? Stream.of("postgresql", "mariadb", "mysql") : Stream.of("postgresql");
	}

	static Stream<String> databases() {
		return Stream.concat(servers(), Stream.of("h2"));
	}

	static Stream<Arguments> isolationLevels() {
		return databases().flatMap((database) -> Stream.of("READ_COMMITTED", "REPEATABLE_READ", "SERIALIZABLE")
			.limit(List.of("postgresql", "mariadb").contains(database) ? 3 : 2)
			.map((isolation) -> Arguments.of(database, isolation)));
	}

	private static DataSource dataSource(String database) throws SQLException {
		if (database.equals("postgresql")) {
			return postgres.dataSource();
		}
		if (!database.equals("h2")) {
			Assumptions.assumeTrue(installed.containsKey(database), database + " is not installed");
			return new DriverManagerDataSource(installed.get(database));
		}
		JdbcDataSource h2 = new JdbcDataSource();
		h2.setURL("jdbc:h2:mem:fence;DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=" + TestTimeouts.MILLIS);
		return h2;
	}

	/** Returns a query for the number of transactions that wait for another one. */
	static String waitingOn(String database) {
		return switch (database) {
			case "postgresql" -> "select count(*) from pg_stat_activity where wait_event_type = 'Lock' "
					+ "and datname = current_database()";
			case "mariadb" -> "select variable_value from information_schema.global_status "
					+ "where variable_name = 'innodb_row_lock_current_waits'";
			case "mysql" -> "select count(*) from performance_schema.data_lock_waits";
			default -> "select count(*) from information_schema.sessions where session_id <> session_id() "
					+ "and executing_statement like '%lock_fence%'";
		};
	}

	private void use(String database, String isolation, boolean fenced) throws SQLException {
		this.dataSource = dataSource(database);
		this.waiting = waitingOn(database);
		this.jdbc = new JdbcTemplate(this.dataSource);
		this.observer = new JdbcTemplate(dataSource(database));
		this.jdbc.execute("drop table if exists account");
		this.jdbc.execute("drop table if exists lock_fence");
		this.jdbc.execute("create table account (balance int)");
		this.jdbc.execute("insert into account values (0)");
		this.fence = new TransactionFence(new Fence("lock_"), null, (any) -> null,
				(lock) -> lock.keys().isEmpty() ? List.of(lock.name()) : lock.keys(), Ticker.system(), this::later,
				null);
		this.fence.prepare(this.dataSource);
		DataSourceTransactionManager manager = new DataSourceTransactionManager(this.dataSource);
		manager
			.setTransactionExecutionListeners(List.of(new LeaseTransactionListener(() -> fenced ? this.fence : null)));
		this.transactions = new TransactionTemplate(manager);
		this.transactions.setIsolationLevelName("ISOLATION_" + isolation);
	}

	@ParameterizedTest
	@MethodSource("isolationLevels")
	void holderThatWasPausedBeforeItsTransactionCannotCommit(String database, String isolation) throws Exception {
		use(database, isolation, true);
		deposit(1, () -> {
		});
		deposit(2, () -> {
		});
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> deposit(1, () -> {
		})).withMessageContaining("later holder");
		deposit(2, () -> {
		});
		assertThat(balance()).isEqualTo(3);
	}

	@ParameterizedTest
	@MethodSource("isolationLevels")
	void nextHolderWaitsForAnOpenTransactionAndSeesWhatItCommits(String database, String isolation) throws Exception {
		use(database, isolation, true);
		paused(this::isWaiting);
		assertThat(balance()).isEqualTo(2);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void transactionsOfALeaderDoNotWaitForEachOther(String database) throws Exception {
		use(database, "READ_COMMITTED", true);
		LockName role = LockName.ofRole("accountant");
		inTransaction(role, 1, () -> {
			inOtherThread(() -> inTransaction(role, 1, this::deposit)).join();
			assertThat(balance()).isOne();
		});
		inTransaction(role, 2, this::deposit);
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> inTransaction(role, 1, this::deposit));
		assertThat(balance()).isEqualTo(2);
	}

	@ParameterizedTest
	@MethodSource("servers")
	void nextLeaderWaitsForAllTransactionsOfTheFormerOne(String database) throws Exception {
		use(database, "READ_COMMITTED", true);
		LockName role = LockName.ofRole("accountant");
		CompletableFuture<Void> next = new CompletableFuture<>();
		inTransaction(role, 1, () -> {
			inOtherThread(() -> inTransaction(role, 1, this::deposit)).join();
			inOtherThread(() -> inTransaction(role, 2, this::deposit)).thenAccept(next::complete);
			Await.until("the next leader waits", this::isWaiting);
			assertThat(next).isNotDone();
		});
		next.get();
		assertThat(balance()).isEqualTo(2);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void transactionWithinASuspendedOneDoesNotWaitForIt(String database) throws Exception {
		use(database, "READ_COMMITTED", true);
		TransactionTemplate own = within(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		for (LockName lock : List.of(LOCK, LockName.ofRole("accountant"))) {
			inTransaction(lock, 1, () -> own.executeWithoutResult((status) -> deposit()));
			inTransaction(lock, 1, this::deposit);
			inTransaction(lock, 2, this::deposit);
			assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> inTransaction(lock, 1, this::deposit));
		}
		assertThat(balance()).isEqualTo(6);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void formerHolderIsRefusedAfterALaterOneHasRolledBack(String database) throws Exception {
		use(database, "READ_COMMITTED", true);
		TransactionTemplate own = within(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		assertThatExceptionOfType(IllegalStateException.class).isThrownBy(() -> inTransaction(LOCK, 2, () -> {
			own.executeWithoutResult((status) -> deposit());
			this.jdbc.update("insert into account values (10)");
			throw new IllegalStateException("on purpose");
		}));
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> inTransaction(LOCK, 1, this::deposit));
		assertThat(balance()).isOne();
	}

	@ParameterizedTest
	@MethodSource("databases")
	void newLocksDoNotWaitForEachOther(String database) throws Exception {
		use(database, "REPEATABLE_READ", true);
		CyclicBarrier begun = new CyclicBarrier(4);
		CompletableFuture.allOf(IntStream.range(0, 4)
			.mapToObj((order) -> inOtherThread(() -> inTransaction(LockName.of("order", "" + order), 1, () -> {
				try {
					begun.await();
				}
				catch (Exception ex) {
					throw new IllegalStateException(ex);
				}
			})))
			.toArray(CompletableFuture[]::new)).join();
		assertThat(this.jdbc.queryForList("select name from lock_fence", String.class)).contains("0", "1", "2", "3");
	}

	@Test
	void waitForAFormerHolderEndsWithTheTimeoutOfTheTransaction() throws Exception {
		use("postgresql", "READ_COMMITTED", true);
		inTransaction(LOCK, 1, () -> {
			this.transactions.setTimeout(1);
			CompletableFuture<Void> next = inOtherThread(() -> inTransaction(LOCK, 2, this::deposit));
			assertThatExceptionOfType(CompletionException.class).isThrownBy(next::join)
				.withCauseInstanceOf(TransactionTimedOutException.class);
		});
		assertThat(balance()).isZero();
	}

	@Test
	void lockThatIsTakenInANestedTransactionIsFencedUntilTheOuterOneEnds() throws Exception {
		use("postgresql", "READ_COMMITTED", true);
		TransactionTemplate nested = within(TransactionDefinition.PROPAGATION_NESTED);
		Lease lease = lease(LOCK, 2);
		this.transactions.executeWithoutResult((outer) -> {
			nested.executeWithoutResult((status) -> {
				this.fence.join(lease);
				status.setRollbackOnly();
			});
			// The savepoint has taken the row lock away
			this.fence.join(lease);
			CompletableFuture<Void> next = inOtherThread(() -> inTransaction(LOCK, 3, this::deposit));
			Await.until("the next holder waits", () -> isWaiting() || next.isDone());
			assertThat(next).isNotDone();
		});
	}

	@Test
	void eachKeyHasAFence() throws Exception {
		use("postgresql", "READ_COMMITTED", true);
		inTransaction(LockName.of("order", List.of("1", "2")), 2, this::deposit);
		inTransaction(LockName.of("order", "3"), 1, this::deposit);
		assertThatExceptionOfType(LeaseLostException.class)
			.isThrownBy(() -> inTransaction(LockName.of("order", List.of("2", "3")), 1, this::deposit));
		assertThat(balance()).isEqualTo(2);
	}

	/** A leader's first transaction commits its token, which must not end other locks. */
	@Test
	void nextHoldersWaitForEachLockOfATransaction() throws Exception {
		use("postgresql", "READ_COMMITTED", true);
		List<LockName> locks = List.of(LockName.of("2fa"), LockName.ofRole("accountant"), LockName.ofRole("cashier"));
		List<CompletableFuture<Void>> next = new ArrayList<>();
		LeaseScope first = LeaseScope.open(new SharedLease(this, lease(locks.get(0), 1)));
		LeaseScope second = LeaseScope.open(new SharedLease(this, lease(locks.get(1), 1)));
		try (first; second) {
			inTransaction(locks.get(2), 1, () -> {
				locks.forEach((lock) -> next.add(inOtherThread(() -> inTransaction(lock, 2, this::deposit))));
				Await.until("all wait",
						() -> this.observer.queryForObject(this.waiting, Integer.class) == locks.size());
			});
		}
		next.forEach(CompletableFuture::join);
		assertThat(balance()).isEqualTo(3);
	}

	@Test
	void transactionThatOnlyReadsIsNotFenced() throws Exception {
		use("postgresql", "READ_COMMITTED", true);
		inTransaction(LOCK, 2, this::deposit);
		this.transactions.setReadOnly(true);
		inTransaction(LOCK, 1, () -> assertThat(balance()).isOne());
	}

	@Test
	void eachDatabaseHasAFence() throws Exception {
		use("postgresql", "READ_COMMITTED", true);
		inTransaction(LOCK, 2, this::deposit);
		DataSource second = dataSource("h2");
		new JdbcTemplate(second).execute("drop table if exists lock_fence");
		DataSourceTransactionManager other = new DataSourceTransactionManager(second);
		other.setTransactionExecutionListeners(List.of(new LeaseTransactionListener(() -> this.fence)));
		this.transactions.setTransactionManager(other);
		inTransaction(LOCK, 1, () -> {
		});
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> {
			DataSourceTransactionManager first = new DataSourceTransactionManager(this.dataSource);
			first.setTransactionExecutionListeners(List.of(new LeaseTransactionListener(() -> this.fence)));
			inTransaction(LOCK, 1, () -> new TransactionTemplate(first).executeWithoutResult((status) -> deposit()));
		});
		assertThat(balance()).isOne();
	}

	@Test
	void transactionOnAnotherDatabaseLeavesThoseOfTheThreadAlone() throws Exception {
		use("postgresql", "READ_COMMITTED", true);
		DataSourceTransactionManager second = new DataSourceTransactionManager(dataSource("h2"));
		second.setTransactionExecutionListeners(List.of(new LeaseTransactionListener(() -> this.fence)));
		TransactionTemplate inner = new TransactionTemplate(second);
		inTransaction(LOCK, 1, () -> {
			deposit();
			inner.executeWithoutResult(TransactionStatus::setRollbackOnly);
		});
		assertThat(balance()).isOne();
		this.transactions.executeWithoutResult((outer) -> {
			deposit();
			LeaseScope scope = LeaseScope.open(new SharedLease(this, lease(LockName.ofRole("accountant"), 1)));
			try (scope) {
				inner.executeWithoutResult((status) -> {
				});
			}
			outer.setRollbackOnly();
		});
		assertThat(balance()).isOne();
	}

	@Test
	void onlyTheDatabaseOfTheLocksIsFencedUnlessMoreIsWished() throws Exception {
		use("postgresql", "READ_COMMITTED", true);
		TransactionFence only = new TransactionFence(new Fence("missing_"), dataSource("h2"), (any) -> null,
				(lock) -> List.of("a"), Ticker.system(), this::later, null);
		DataSourceTransactionManager manager = new DataSourceTransactionManager(this.dataSource);
		manager.setTransactionExecutionListeners(List.of(new LeaseTransactionListener(() -> only)));
		this.transactions.setTransactionManager(manager);
		inTransaction(LOCK, 1, this::deposit);
		assertThat(balance()).isOne();
	}

	@Test
	void waitForAnOpenTransactionIsExplained() throws Exception {
		use("postgresql", "READ_COMMITTED", true);
		try (Warnings warnings = new Warnings(TransactionFence.class)) {
			paused(() -> {
				if (isWaiting()) {
					this.delayed.forEach(Runnable::run);
				}
				return !warnings.messages().isEmpty();
			});
			assertThat(warnings.messages()).singleElement()
				.asString()
				.containsPattern("under lock 'account' is blocked by an open transaction of a former holder: session "
						+ "\\d+ of .+, in a transaction since 20");
		}
	}

	private Runnable later(Runnable task) {
		this.delayed.add(task);
		return () -> this.delayed.remove(task);
	}

	@Test
	void severalInstancesPrepareTheTableAtTheSameMoment() throws Exception {
		use("postgresql", "READ_COMMITTED", true);
		for (int i = 0; i < Cases.count(5, 20); i++) {
			this.jdbc.execute("drop table lock_fence");
			TransactionFence fence = new TransactionFence(new Fence("lock_"), null, (any) -> null, (lock) -> List.of(),
					Ticker.system(), this::later, null);
			CompletableFuture.allOf(IntStream.range(0, 4).mapToObj((instance) -> CompletableFuture.runAsync(() -> {
				try {
					fence.prepare(this.dataSource);
				}
				catch (SQLException ex) {
					throw new IllegalStateException(ex);
				}
			}, this.threads)).toArray(CompletableFuture[]::new)).join();
			assertThat(postgres.query("select to_regclass('lock_fence')")).containsExactly("lock_fence");
		}
	}

	@Test
	void withoutTheFenceAnUpdateIsLost() throws Exception {
		use("postgresql", "READ_COMMITTED", false);
		paused(() -> false);
		assertThat(balance()).isOne();
	}

	private boolean isWaiting() {
		return this.observer.queryForObject(this.waiting, Integer.class) > 0;
	}

	/**
	 * The former holder is paused between its read and its write.
	 * @param held whether the next holder is seen to wait for it
	 */
	private void paused(BooleanSupplier held) {
		CountDownLatch read = new CountDownLatch(1);
		CountDownLatch resumed = new CountDownLatch(1);
		CompletableFuture<Void> former = CompletableFuture.runAsync(() -> deposit(1, () -> {
			read.countDown();
			await(resumed);
		}), this.threads);
		await(read);
		CompletableFuture<Void> next = CompletableFuture.runAsync(() -> depositUntilItWorks(2), this.threads);
		try {
			Await.until("the next holder is done, or waits", () -> next.isDone() || held.getAsBoolean());
		}
		finally {
			resumed.countDown();
		}
		former.join();
		next.join();
	}

	private static void await(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** As applications do where transactions may not be serializable. */
	private void depositUntilItWorks(long token) {
		for (int i = 0; i < 10; i++) {
			try {
				deposit(token, () -> {
				});
				return;
			}
			catch (DataAccessException ex) {
				// The snapshot was older than what the former holder has committed
			}
		}
		throw new IllegalStateException("It never worked");
	}

	private void deposit(long token, Runnable pause) {
		inTransaction(LOCK, token, () -> {
			int balance = balance();
			pause.run();
			this.jdbc.update("update account set balance = ?", balance + 1);
		});
	}

	private void deposit() {
		this.jdbc.update("update account set balance = balance + 1");
	}

	private TransactionTemplate within(int propagation) {
		TransactionTemplate inner = new TransactionTemplate(this.transactions.getTransactionManager());
		inner.setPropagationBehavior(propagation);
		return inner;
	}

	private void inTransaction(LockName lock, long token, Runnable work) {
		LeaseScope scope = LeaseScope.open(new SharedLease(this, lease(lock, token)));
		try (scope) {
			this.transactions.executeWithoutResult((status) -> work.run());
		}
	}

	private CompletableFuture<Void> inOtherThread(Runnable work) {
		return CompletableFuture.runAsync(work, this.threads);
	}

	private static Lease lease(LockName lock, long token) {
		return new FakeLease(lock, token, null, (released) -> {
		});
	}

	private int balance() {
		return this.jdbc.queryForObject("select balance from account", Integer.class);
	}

	@Test
	void holdersOfPermitsDoNotFenceEachOther() throws Exception {
		use("h2", "READ_COMMITTED", true);
		deposit(2, () -> {
		});
		Lease earlier = new FakeLease(LOCK, 1, null, (released) -> {
		}) {

			@Override
			public int permits() {
				return 2;
			}

		};
		new SharedLease(this, earlier).run(() -> {
			this.transactions.executeWithoutResult((status) -> deposit());
			return null;
		});
		assertThat(balance()).isEqualTo(2);
	}

}
