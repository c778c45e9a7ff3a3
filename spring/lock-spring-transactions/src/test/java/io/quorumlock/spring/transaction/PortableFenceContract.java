package io.quorumlock.spring.transaction;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceSweep;
import io.quorumlock.jdbc.fence.FenceWaitMode;
import io.quorumlock.jdbc.fence.PortableFence;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PortableDatabase;
import io.quorumlock.testkit.PortableEngine;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

import org.springframework.aop.support.AopUtils;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * What fencing does on a database without a dialect. The leases claim to be held, like
 * those of a paused holder, so only the fence can stop their transactions. Users run
 * these tests on their own databases, so they use only portable SQL and tables with the
 * prefix of the database.
 */
abstract class PortableFenceContract {

	private static final LockName LOCK = LockName.of("account");

	private static final LockName OTHER = LockName.of("ledger");

	private static final LockName ROLE = LockName.ofRole("accountant");

	private static ReadWriteHolders holders;

	private final PortableEngine engine;

	private final HikariDataSource pool = new HikariDataSource();

	private final JdbcTemplate jdbc = new JdbcTemplate(this.pool);

	/** How often a transaction has come to the fence. */
	private final AtomicInteger arrivals = new AtomicInteger();

	private volatile boolean hidesUpdateCounts;

	private PortableDatabase database;

	private Fence tables;

	private TransactionFence fence;

	private TransactionTemplate transactions;

	PortableFenceContract(PortableEngine engine) {
		this.engine = engine;
	}

	/** Returns the fence to test, by default the one that an application gets. */
	PortableFence portableFence() {
		return new PortableFence((any) -> true);
	}

	/** Returns a portable fence that also serves the databases with a dialect. */
	static PortableFence fenceForAllDatabases() {
		return Mockito.mock(PortableFence.class, Mockito.withSettings()
			.spiedInstance(new PortableFence((any) -> true))
			.stubOnly()
			.defaultAnswer((call) -> call.getMethod().getName().equals("serves") ? true : call.callRealMethod()));
	}

	/** Runs a test with a short lock timeout, where only the server can end a wait. */
	void withShortLockTimeout(JdbcTemplate server, Runnable test) {
		test.run();
	}

	@BeforeAll
	static void connectHolders() {
		holders = new ReadWriteHolders();
	}

	@AfterAll
	static void closeHolders() {
		holders.close();
	}

	@BeforeEach
	void createTables() throws SQLException {
		this.database = this.engine.create();
		this.pool.setDataSource(mayHideCounts(this.database.dataSource(), DataSource.class));
		// With no idle connection as its minimum, HikariCP now and then opens one too few
		// for threads that ask at the same moment, and these tests hold theirs meanwhile
		this.pool.setMinimumIdle(1);
		this.pool.setConnectionTimeout(TestTimeouts.MILLIS);
		this.tables = new Fence(this.database.tablePrefix(), FenceWaitMode.AUTO, portableFence());
		try (Connection connection = this.pool.getConnection()) {
			assertThat(this.tables.portable().obstacleIn(connection)).as("why the database cannot be fenced").isNull();
		}
		this.jdbc.execute(sql("create table $account (balance int not null)"));
		this.jdbc.update(sql("insert into $account values (0)"));
		startInstance(TestTimeouts.LIMIT);
	}

	@AfterEach
	void dropTables() {
		this.pool.close();
		if (this.database != null) {
			this.database.close();
		}
	}

	@Test
	void updateIsLostWithoutTheFence() {
		this.transactions = new TransactionTemplate(new DataSourceTransactionManager(this.pool));
		AtomicInteger stale = new AtomicInteger();
		locked(LOCK, 1, () -> stale.set(balance()));
		locked(LOCK, 2, this::deposit);
		locked(LOCK, 1, () -> setBalance(stale.get() + 1));
		assertThat(balance()).as("the balance after two deposits").isOne();
	}

	@Test
	void formerHolderIsRefused() {
		AtomicInteger stale = new AtomicInteger();
		locked(LOCK, 1, () -> stale.set(balance()));
		locked(LOCK, 2, this::deposit);
		assertRefused(() -> locked(LOCK, 1, () -> setBalance(stale.get() + 100)));
		locked(LOCK, 2, this::deposit);
		assertThat(balance()).isEqualTo(2);
	}

	@Test
	void tokensKeepAllTheirDigits() {
		long highest = (1L << 53) - 1;
		locked(LOCK, highest, this::deposit);
		assertRefused(() -> locked(LOCK, highest - 1, this::deposit));
	}

	@Test
	void overlappingHoldersLoseNoUpdate() {
		AtomicLong tokens = new AtomicLong();
		AtomicInteger commits = new AtomicInteger();
		inThreads(4, () -> {
			for (int i = 0; i < 25; i++) {
				try {
					locked(LOCK, tokens.incrementAndGet(), this::deposit);
					commits.incrementAndGet();
				}
				catch (LeaseLostException ex) {
					// A later holder was quicker
				}
			}
		});
		assertThat(balance()).isPositive().isEqualTo(commits.get());
	}

	@Test
	void threadsOfOneHolderTakeTurns() {
		inThreads(4, () -> IntStream.range(0, 10).forEach((i) -> locked(LOCK, 1, this::deposit)));
		assertThat(balance()).isEqualTo(40);
	}

	@Test
	void nextHolderWaitsForAnOpenTransactionAndSeesWhatItCommits() {
		for (long token : List.of(1L, 3L)) {
			ReadWriteHolders.under(TenantDatabase.lease(LOCK, token), () -> this.transactions.execute((status) -> {
				int seen = balance();
				int before = this.arrivals.get();
				CompletableFuture<Void> next = ReadWriteHolders
					.inOtherThread(() -> locked(LOCK, token + 1, this::deposit));
				Await.until("the next holder is at the fence", () -> this.arrivals.get() > before);
				setBalance(seen + 1);
				return next;
			}).join());
		}
		assertThat(balance()).isEqualTo(4);
	}

	@Test
	void waitForAFrozenHolderEndsAtItsLimit() throws SQLException {
		TransactionTemplate frozen = this.transactions;
		TransactionFence ofFrozen = this.fence;
		startInstance(Duration.ofSeconds(1));
		withShortLockTimeout(this.jdbc, () -> {
			// The frozen transaction has inserted the row, and not committed it
			frozen.executeWithoutResult((status) -> {
				ofFrozen.join(TenantDatabase.lease(LOCK, 1));
				assertGivesUp(2);
			});
			TenantDatabase.locked(LOCK, 3, frozen, () -> assertGivesUp(4));
		});
		assertThat(this.pool.getHikariPoolMXBean().getActiveConnections()).isZero();
		TenantDatabase.locked(LOCK, 4, frozen, this::deposit);
		assertThat(balance()).isOne();
	}

	@Test
	void formerHolderIsRefusedAfterALaterOneHasRolledBack() {
		assertThatIllegalStateException().isThrownBy(() -> locked(LOCK, 2, () -> {
			deposit();
			throw new IllegalStateException("on purpose");
		}));
		assertRefused(() -> locked(LOCK, 1, this::deposit));
		assertThat(balance()).isZero();
	}

	@Test
	void savepointsOfTheApplicationWork() {
		ReadWriteHolders.under(TenantDatabase.lease(LOCK, 1), () -> this.transactions.executeWithoutResult((status) -> {
			deposit();
			Object savepoint = status.createSavepoint();
			deposit();
			status.rollbackToSavepoint(savepoint);
		}));
		assertThat(balance()).isOne();
	}

	@Test
	void lockThatIsTakenInARunningTransactionFencesIt() {
		this.transactions.executeWithoutResult((status) -> {
			deposit();
			this.fence.join(TenantDatabase.lease(LOCK, 2));
		});
		assertRefused(() -> this.transactions.executeWithoutResult((status) -> {
			deposit();
			this.fence.join(TenantDatabase.lease(LOCK, 1));
		}));
		assertThat(balance()).isOne();
	}

	@Test
	void nestedTransactionUnderTheSameLockDoesNotWaitForTheOuterOne() {
		for (LockName lock : List.of(LOCK, ROLE)) {
			for (long token = 1; token <= 2; token++) {
				locked(lock, token, () -> requiresNew().executeWithoutResult((status) -> deposit()));
			}
			assertRefused(() -> locked(lock, 1, this::deposit));
		}
		assertThat(balance()).isEqualTo(4);
	}

	@Test
	void nestedTransactionUnderAnotherLockDoesNotWaitForTheOuterOne() {
		for (long token : List.of(1L, 2L)) {
			locked(LOCK, token, () -> TenantDatabase.locked(OTHER, token, requiresNew(), this::deposit));
		}
		locked(LOCK, 3, () -> assertRefused(() -> TenantDatabase.locked(OTHER, 1, requiresNew(), this::deposit)));
		assertRefused(() -> locked(LOCK, 2, this::deposit));
		assertThat(balance()).isEqualTo(2);
	}

	/** Derby then locks ranges of keys, and Firebird whole tables. */
	@Test
	void nestedSerializableTransactionUnderAnotherLockDoesNotWaitForever() throws SQLException {
		startInstance(Duration.ofSeconds(1));
		this.transactions.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
		TransactionTemplate inner = requiresNew();
		inner.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
		withShortLockTimeout(this.jdbc, () -> {
			try {
				locked(LOCK, 1, () -> TenantDatabase.locked(OTHER, 1, inner, this::deposit));
				assertThat(balance()).isOne();
			}
			catch (FenceTimeoutException ex) {
				assertThat(ex).hasMessageContaining("SERIALIZABLE");
				assertThat(balance()).isZero();
			}
		});
	}

	@Test
	void namesThatACollationWouldConfuseHaveTheirOwnTokens() {
		String longName = "x".repeat(999);
		long token = 100;
		for (String key : List.of("a", "A", "a ", "\u00e4", "\u4e2d", "\u6587", longName + "1", longName + "2")) {
			locked(LockName.of("order", key), token--, this::deposit);
		}
		assertThat(balance()).isEqualTo(8);
	}

	@Test
	void transactionsOfALeaderRunSideBySideUntilTheNextTerm() {
		for (long term : List.of(1L, 2L)) {
			CyclicBarrier begun = new CyclicBarrier(3);
			inThreads(3, () -> locked(ROLE, term, () -> ReadWriteHolders.meet(begun)));
		}
		assertRefused(() -> locked(ROLE, 1, this::deposit));
	}

	@Test
	void readersRunSideBySideAndAreOrderedAgainstWriters() {
		List<Lease> readers = holders.readers(4);
		CyclicBarrier begun = new CyclicBarrier(readers.size());
		ReadWriteHolders.joinAll(readers.stream()
			.map((reader) -> ReadWriteHolders.inOtherThread(() -> under(reader, () -> ReadWriteHolders.meet(begun))))
			.toList());
		Lease writer = holders.writer();
		under(writer, this::deposit);
		readers.forEach((reader) -> assertRefused(() -> under(reader, this::deposit)));
		under(holders.reader(), this::deposit);
		assertRefused(() -> under(writer, this::deposit));
		assertThat(balance()).isEqualTo(2);
	}

	@Test
	void cleanupDeletesOnlyOldRowsThatAreNotInUse() {
		locked(LOCK, 1, this::deposit);
		Timestamp now = this.jdbc.queryForObject(sql("select raised_at from $fence"), Timestamp.class);
		this.jdbc.update(sql("update $fence set raised_at = ?"), daysBefore(now, 9));
		// More rows than a page has, and more old ones than a step deletes
		this.transactions.executeWithoutResult((status) -> this.jdbc.batchUpdate(
				sql("insert into $fence (id_high, id_low, name, token, raised_at) values (?, 0, 'row', ?, ?)"),
				IntStream.range(0, 1300)
					.mapToObj((i) -> (i < 210 || i >= 1290) ? new Object[] { i, 9, daysBefore(now, 9) }
							: new Object[] { i, 7, daysBefore(now, 7) })
					.toList()));
		FenceSweep sweep = new FenceSweep(this.tables, null);
		this.transactions.executeWithoutResult((status) -> {
			this.fence.join(TenantDatabase.lease(LOCK, 2));
			ReadWriteHolders.inOtherThread(() -> finish(sweep)).join();
		});
		assertThat(rowsWithToken(9)).isZero();
		assertThat(rowsWithToken(7)).isEqualTo(1080);
		assertRefused(() -> locked(LOCK, 1, this::deposit));
		this.jdbc.update(sql("update $fence set raised_at = ? where token = 7"), daysBefore(now, 9));
		finish(new FenceSweep(this.tables, null));
		assertThat(rowsWithToken(7)).as("the rows that the next instance leaves for an hour").isEqualTo(1080);
	}

	/** SQL Server sends no counts if the session has the option NOCOUNT. */
	@Test
	void fenceNeedsNoUpdateCounts() {
		this.hidesUpdateCounts = true;
		threadsOfOneHolderTakeTurns();
		locked(LOCK, 2, this::deposit);
		assertRefused(() -> locked(LOCK, 1, this::deposit));
	}

	@Test
	void missingTableIsExplained() {
		this.jdbc.execute(sql("drop table $fence"));
		assertThatExceptionOfType(InvalidDataAccessResourceUsageException.class)
			.isThrownBy(() -> locked(LOCK, 1, this::deposit))
			.withMessageContainingAll(sql("$fence"), "io/quorumlock/jdbc/fence-");
		assertThat(balance()).isZero();
	}

	/**
	 * Repeats one failed step, because an HSQLDB server ends a session that times out.
	 */
	private void finish(FenceSweep sweep) {
		int failures = 0;
		while (true) {
			try (Connection connection = this.pool.getConnection()) {
				int isolation = connection.getTransactionIsolation();
				FenceSweep.State state = sweep.step(connection).state();
				assertThat(connection.getTransactionIsolation()).isEqualTo(isolation);
				if (state == FenceSweep.State.COMPLETE) {
					return;
				}
			}
			catch (SQLException ex) {
				if (++failures > 1) {
					throw new IllegalStateException(ex);
				}
			}
		}
	}

	private int rowsWithToken(long token) {
		return this.jdbc.queryForObject(sql("select count(*) from $fence where token = ?"), Integer.class, token);
	}

	private static Timestamp daysBefore(Timestamp time, int days) {
		return Timestamp.from(time.toInstant().minus(Duration.ofDays(days)));
	}

	private void startInstance(Duration waitTime) throws SQLException {
		this.fence = new TransactionFence(this.tables, null, (any) -> null, holders::names, Ticker.system(), (task) -> {
			this.arrivals.incrementAndGet();
			return TenantDatabase.never(task);
		}, waitTime);
		this.fence.prepare(this.pool);
		DataSourceTransactionManager manager = new DataSourceTransactionManager(this.pool);
		TransactionFence own = this.fence;
		manager.setTransactionExecutionListeners(List.of(new LeaseTransactionListener(() -> own).boundTo(manager)));
		this.transactions = new TransactionTemplate(manager);
	}

	/** Wraps a data source, its connections and their prepared statements. */
	private <T> T mayHideCounts(Object target, Class<T> type) {
		return type.cast(Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> {
					if (this.hidesUpdateCounts && method.getName().equals("getUpdateCount")) {
						return -1;
					}
					if (method.getName().equals("equals")) {
						return proxy == arguments[0];
					}
					Object result = AopUtils.invokeJoinpointUsingReflection(target, method,
							(arguments != null) ? arguments : new Object[0]);
					return (type != PreparedStatement.class
							&& List.of(Connection.class, PreparedStatement.class).contains(method.getReturnType()))
									? mayHideCounts(result, method.getReturnType()) : result;
				}));
	}

	private TransactionTemplate requiresNew() {
		TransactionTemplate inner = new TransactionTemplate(this.transactions.getTransactionManager());
		inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		return inner;
	}

	private void locked(LockName lock, long token, Runnable work) {
		TenantDatabase.locked(lock, token, this.transactions, work);
	}

	private void under(Lease lease, Runnable work) {
		ReadWriteHolders.under(lease, () -> this.transactions.executeWithoutResult((status) -> work.run()));
	}

	private void deposit() {
		setBalance(balance() + 1);
	}

	private int balance() {
		return this.jdbc.queryForObject(sql("select balance from $account"), Integer.class);
	}

	private void setBalance(int balance) {
		this.jdbc.update(sql("update $account set balance = ?"), balance);
	}

	private String sql(String text) {
		return text.replace("$", this.database.tablePrefix());
	}

	private static void assertRefused(Runnable transaction) {
		ReadWriteHolders.assertRefused(transaction);
	}

	private void assertGivesUp(long token) {
		assertThat(catchThrowable(ReadWriteHolders.inOtherThread(() -> locked(LOCK, token, this::deposit))::join))
			.cause()
			.isInstanceOf(FenceTimeoutException.class)
			.hasMessageContainingAll("account", "lock.fence-wait-time");
	}

	private static void inThreads(int count, Runnable work) {
		CyclicBarrier start = new CyclicBarrier(count);
		ReadWriteHolders.joinAll(Stream.generate(() -> ReadWriteHolders.inOtherThread(() -> {
			ReadWriteHolders.meet(start);
			work.run();
		})).limit(count).toList());
	}

}
