package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.transaction.FailingPool.Call;
import io.quorumlock.spring.transaction.FailingPool.Fault;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Records the JDBC calls of the fence on each of its paths, and lets each call fail in
 * turn. In {@code mvn verify}, a call that several paths share fails on only one of them,
 * unless it controls the transaction, and the kinds of fault take turns. With all
 * generated cases, each call fails on each path, and those that control the transaction
 * meet each fault.
 */
@Tag("gate")
class FenceFailureTests {

	private static final String H2 = "jdbc:h2:mem:fenceFailures;QUERY_CACHE_SIZE=64;LOCK_TIMEOUT=3600000";

	private static final List<Fault> FAULTS = List.of(Fault.values());

	private final Set<Call> failed = new HashSet<>();

	private final List<Runnable> delayed = new ArrayList<>();

	private final List<String> violations = new ArrayList<>();

	private final List<AutoCloseable> opened = new ArrayList<>();

	/** A connection of the administrator, which sees only what is committed. */
	private JdbcTemplate observer;

	private Connection owner;

	/** A connection whose user may not create tables. */
	private Connection guest;

	private FailingPool pool;

	private TransactionFence fence;

	private long token;

	private int turn;

	@AfterEach
	void close() throws Exception {
		for (AutoCloseable resource : this.opened.reversed()) {
			resource.close();
		}
	}

	@TestFactory
	List<DynamicTest> failedCallLeavesNothingBehindOnH2() throws SQLException {
		createBookings(closeLater(DriverManager.getConnection(H2)));
		this.observer.execute("create user guest password 'p1anted'");
		this.owner = closeLater(DriverManager.getConnection(H2));
		this.guest = closeLater(DriverManager.getConnection(H2, "guest", "p1anted"));
		return testOfEachPath();
	}

	@TestFactory
	List<DynamicTest> failedCallLeavesNothingBehindOnPostgres() throws SQLException {
		PostgresDatabase database = closeLater(PostgresDatabase.create());
		createBookings(closeLater(database.dataSource().getConnection()));
		String user = "guest_of_" + database.name();
		this.observer.execute("revoke create on schema public from public; create role " + user);
		this.owner = closeLater(database.dataSource().getConnection());
		this.guest = closeLater(database.dataSource().getConnection());
		jdbc(this.guest).execute("set session authorization " + user);
		return testOfEachPath();
	}

	@Test
	void lazyConnectionStaysRefusedAfterAnErrorThatTheMethodSwallows() throws SQLException {
		try (Connection admin = DriverManager.getConnection(H2); Connection first = DriverManager.getConnection(H2)) {
			createBookings(admin);
			this.owner = first;
			Path path = new Path(Start.NEXT_HOLDER, Use.LAZY_CONNECTION, true);
			long before = play(path, -1, null, false).stream()
				.takeWhile((call) -> !call.method().contains("execute"))
				.count();
			arrange(path, first);
			this.pool.fail((int) before, Fault.ERROR);
			assertThat(catchThrowable(() -> use(path.use(), (dataSource) -> {
				JdbcTemplate jdbc = new JdbcTemplate(dataSource);
				assertThat(catchThrowable(() -> jdbc.execute("select 1"))).isInstanceOf(AbstractMethodError.class);
				jdbc.update("insert into booking values (-1)");
			}))).isInstanceOf(AbstractMethodError.class);
			assertThat(this.observer.queryForList("select id from booking where id = -1")).isEmpty();
		}
	}

	private void createBookings(Connection admin) {
		this.observer = jdbc(admin);
		this.observer.execute("create table booking (id bigint primary key)");
		this.observer.execute("grant insert on booking to public");
	}

	private <T extends AutoCloseable> T closeLater(T resource) {
		this.opened.add(resource);
		return resource;
	}

	/** On a busy machine, all paths together would exceed the time limit of one test. */
	private List<DynamicTest> testOfEachPath() {
		List<DynamicTest> tests = new ArrayList<>();
		for (Start start : Start.values()) {
			for (Use use : Use.values()) {
				if (use.isTestedAfter(start)) {
					tests.add(testOf(new Path(start, use, true)));
					tests.add(testOf(new Path(start, use, false)));
				}
			}
		}
		return tests;
	}

	private DynamicTest testOf(Path path) {
		return DynamicTest.dynamicTest(path.toString(), () -> {
			this.violations.clear();
			failEachCall(path);
			assertThat(this.violations).isEmpty();
		});
	}

	private void failEachCall(Path path) throws SQLException {
		List<Call> calls = play(path, -1, null, true);
		play(path, -1, null, false);
		assertThat(calls).as("calls of %s", path).isNotEmpty();
		int faults = Cases.count(1, FAULTS.size());
		for (int index = 0; index < calls.size(); index++) {
			Call call = calls.get(index);
			boolean controls = call.method().matches(".*(commit|rollback|setAutoCommit)");
			if (faults > 1 || this.failed.add(call) || controls) {
				for (int i = 0; i < (controls ? faults : 1); i++) {
					Fault fault = FAULTS.get(this.turn++ % FAULTS.size());
					assertThat(play(path, index, fault, true)).as("calls of %s", path).endsWith(call);
					if (path.use().hasMethod() && ((faults > 1 && controls) || call.method().contains("execute"))) {
						play(path, index, fault, false);
					}
				}
			}
		}
	}

	/** Takes a path once, notes what is wrong afterwards, and returns the calls. */
	private List<Call> play(Path path, int failing, Fault fault, boolean methodThrows) throws SQLException {
		Connection connection = (path.start() == Start.TABLE_FORBIDDEN) ? this.guest : this.owner;
		arrange(path, connection);
		this.pool.fail(failing, fault);
		Throwable thrown = catchThrowable(() -> use(path.use(), (dataSource) -> {
			new JdbcTemplate(dataSource).update("insert into booking values (?)", this.token);
			if (methodThrows) {
				throw new ArithmeticException("halfway");
			}
		}));
		List<Call> calls = this.pool.calls();
		List<String> wrong = inspect(connection, path.autoCommit());
		String call = (failing >= 0 && failing < calls.size()) ? calls.get(failing).method() : "none";
		if (path.use() == Use.STARTUP && path.isRefused() && call.equals("Connection.rollback")) {
			// If the rollback after a failure fails too, only the pool can clean up
			wrong.remove("a transaction is open");
		}
		int bookings = this.observer.queryForObject("select count(*) from booking where id = ?", Integer.class,
				this.token);
		if (bookings != ((thrown == null && path.use().hasMethod()) ? 1 : 0)) {
			wrong.add(bookings + " writes have survived");
		}
		if (!methodThrows && (path.isRefused() ? thrown == null : fault == null && thrown != null)) {
			wrong.add("the outcome is wrong");
		}
		if (!wrong.isEmpty()) {
			this.violations
				.add("%s: %s, %s in call %d (%s), caller got %s".formatted(wrong, path, fault, failing, call, thrown));
		}
		return calls;
	}

	private void arrange(Path path, Connection connection) throws SQLException {
		this.token += 10;
		this.delayed.clear();
		this.pool = new FailingPool(connection);
		this.fence = new TransactionFence(new Fence("lock_"), null, (any) -> null, (lock) -> List.of(lock.name()),
				Ticker.system(), (task) -> {
					this.delayed.add(task);
					return () -> {
					};
				}, null);
		if (path.start() == Start.TABLE_MISSING || path.start() == Start.TABLE_FORBIDDEN) {
			this.observer.execute("drop table if exists lock_fence");
		}
		else {
			new Fence("lock_").createTable(connection);
			this.observer.update("delete from lock_fence");
		}
		if (path.start().hasEarlierTransaction()) {
			this.fence.prepare(this.pool);
		}
		if (path.start().hasEarlierTransaction() || path.use() == Use.BACKGROUND) {
			use(path.use().hasMethod() ? path.use() : Use.LOCK_BEFORE, (dataSource) -> {
			});
			this.token += (path.start() == Start.NEXT_HOLDER) ? 1 : 0;
			this.token -= (path.start() == Start.FORMER_HOLDER) ? 1 : 0;
		}
		if (path.use() == Use.BACKGROUND) {
			this.observer.update("update lock_fence set raised_at = timestamp '2001-01-01 00:00:00'");
			this.fence.cleanup().start((delay, task) -> {
				this.delayed.add(task);
				return () -> {
				};
			});
		}
		connection.setAutoCommit(path.autoCommit());
	}

	private void use(Use use, Consumer<DataSource> method) throws SQLException {
		DataSourceTransactionManager manager = new DataSourceTransactionManager(
				(use == Use.LAZY_CONNECTION) ? new LazyConnectionDataSourceProxy(this.pool) : this.pool);
		manager.addListener(new LeaseTransactionListener(() -> this.fence).boundTo(manager));
		TransactionTemplate transactions = new TransactionTemplate(manager);
		Lease lease = new FakeLease((use == Use.LEADER) ? LockName.ofRole("accountant") : LockName.of("account"),
				this.token, null, (released) -> {
				});
		switch (use) {
			case STARTUP -> this.fence.prepare(this.pool);
			case BACKGROUND -> List.copyOf(this.delayed).forEach(Runnable::run);
			case LOCK_INSIDE -> transactions.executeWithoutResult((status) -> {
				this.fence.join(lease);
				under(lease, () -> method.accept(manager.getDataSource()));
			});
			default -> under(lease,
					() -> transactions.executeWithoutResult((status) -> method.accept(manager.getDataSource())));
		}
	}

	private void under(Lease lease, Runnable work) {
		LeaseScope scope = LeaseScope.open(new SharedLease(this, lease));
		try (scope) {
			work.run();
		}
	}

	/** Returns what was left on the connection and the thread, and removes it. */
	private List<String> inspect(Connection connection, boolean autoCommit) throws SQLException {
		List<String> wrong = new ArrayList<>();
		if (this.pool.borrowed() != 0) {
			wrong.add("the connection is not returned");
		}
		if (this.pool.isInTransaction()) {
			wrong.add("a transaction is open");
			connection.rollback();
		}
		if (connection.getAutoCommit() != autoCommit) {
			wrong.add("auto-commit has changed");
		}
		connection.setAutoCommit(true);
		try (Statement statement = connection.createStatement()) {
			if (statement.getQueryTimeout() != 0) {
				wrong.add("the query timeout has changed");
				statement.setQueryTimeout(0);
			}
		}
		if (Dialect.of(connection) == Dialect.H2
				&& jdbc(connection).queryForObject("select lock_timeout()", Integer.class) != 3_600_000) {
			wrong.add("the lock timeout has changed");
		}
		for (Object key : List.copyOf(TransactionSynchronizationManager.getResourceMap().keySet())) {
			wrong.add("the thread keeps its transaction");
			TransactionSynchronizationManager.unbindResource(key);
			TransactionSynchronizationManager.clear();
		}
		if (connection.getNetworkTimeout() != 0) {
			wrong.add("the network timeout has changed");
		}
		return wrong;
	}

	private static JdbcTemplate jdbc(Connection connection) {
		return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
	}

	/** What the fence finds. A holder is named in relation to the last transaction. */
	private enum Start {

		TABLE_MISSING, TABLE_FORBIDDEN, FIRST_USE, SAME_HOLDER, NEXT_HOLDER, FORMER_HOLDER;

		boolean hasEarlierTransaction() {
			return compareTo(FIRST_USE) > 0;
		}

	}

	/** What the fence does. In the background, it deletes rows and explains waits. */
	private enum Use {

		LOCK_BEFORE, LOCK_INSIDE, LEADER, LAZY_CONNECTION, STARTUP, BACKGROUND;

		boolean hasMethod() {
			return this != STARTUP && this != BACKGROUND;
		}

		boolean isTestedAfter(Start start) {
			return switch (this) {
				case BACKGROUND -> start == Start.FIRST_USE;
				case STARTUP, LAZY_CONNECTION -> !start.hasEarlierTransaction();
				default -> true;
			};
		}

	}

	private record Path(Start start, Use use, boolean autoCommit) {

		/** Whether the caller gets an exception even if no call fails. */
		boolean isRefused() {
			return this.start == Start.TABLE_FORBIDDEN || this.start == Start.FORMER_HOLDER
					|| (this.start == Start.TABLE_MISSING && this.use == Use.LOCK_INSIDE);
		}

	}

}
