package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static io.quorumlock.spring.transaction.ReadWriteHolders.assertRefused;
import static io.quorumlock.spring.transaction.ReadWriteHolders.inOtherThread;
import static io.quorumlock.spring.transaction.ReadWriteHolders.joinAll;
import static io.quorumlock.spring.transaction.ReadWriteHolders.meet;
import static io.quorumlock.spring.transaction.ReadWriteHolders.under;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Readers and writers that do not know that their leases are over. Each transaction
 * inserts a row of its own, so that only the fence can stop it or keep it waiting.
 */
@Tag("slow")
class ReadWriteFenceTests {

	private static PostgresDatabase postgres;

	private static ReadWriteHolders holders;

	private final AtomicInteger payments = new AtomicInteger();

	private String product;

	private TenantDatabase database;

	private DataSource dataSource;

	private JdbcTemplate jdbc;

	private TransactionFence fence;

	private TransactionTemplate transactions;

	@BeforeAll
	static void start() {
		postgres = PostgresDatabase.create();
		holders = new ReadWriteHolders();
	}

	@AfterAll
	static void stop() {
		if (postgres != null) {
			holders.close();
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
		this.product = product;
		this.database = new TenantDatabase(product, postgres);
		use(this.database.dataSource(), TestTimeouts.LIMIT);
	}

	/** Starts an instance that remembers nothing. */
	private void use(DataSource source, Duration waitTime) {
		this.dataSource = source;
		this.jdbc = new JdbcTemplate(source);
		this.fence = new TransactionFence(new Fence("lock_"), source, (any) -> this.database.shared(), holders::names,
				Ticker.system(), TenantDatabase::never, waitTime);
		this.transactions = TenantDatabase.fenced(new DataSourceTransactionManager(source), this.fence);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void eachSideRefusesTheLateTransactionsOfTheOther(String product) {
		use(product);
		List<Lease> readers = holders.readers(2);
		Lease writer = holders.writer();
		Lease later = holders.reader();
		pay(readers.get(0));
		pay(writer);
		readers.forEach((reader) -> assertRefused(() -> pay(reader)));
		pay(writer);
		pay(later);
		assertRefused(() -> pay(writer));
		use(this.dataSource, TestTimeouts.LIMIT);
		assertRefused(() -> pay(writer));
		assertRefused(() -> pay(readers.get(1)));
		pay(later);
		assertThat(paid()).isEqualTo(5);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void writersOnTheSameReaderSlotsRefuseEachOther(String product) {
		use(product);
		List<Lease> writers = holders.writersOnTheSameReaderSlots();
		writers.forEach(this::pay);
		assertRefused(() -> pay(writers.get(0)));
		assertThat(paid()).isEqualTo(2);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void formerHolderStaysRefusedIfTheNextOneRollsBack(String product) {
		use(product);
		List<Lease> line = List.of(holders.reader(), holders.writer(), holders.reader(), holders.writer());
		for (int i = 1; i < line.size(); i++) {
			Lease former = line.get(i - 1);
			under(line.get(i), () -> this.transactions.executeWithoutResult((status) -> {
				pay();
				status.setRollbackOnly();
			}));
			assertRefused(() -> pay(former));
		}
		assertThat(paid()).isZero();
	}

	@ParameterizedTest
	@MethodSource("servers")
	void writerWaitsForTheOpenTransactionsOfReadersAndSeesWhatTheyCommit(String product) {
		use(product);
		List<Lease> readers = holders.readers(2);
		Lease writer = holders.writer();
		for (Lease reader : readers) {
			use(product);
			assertWaits(reader, writer);
		}
	}

	@ParameterizedTest
	@MethodSource("databases")
	void readerWaitsForTheOpenTransactionOfAWriterAndSeesWhatItCommits(String product) {
		use(product);
		Lease writer = holders.writer();
		Lease reader = holders.reader();
		assertWaits(writer, reader);
		// The second transaction of a writer uses another statement
		use(product);
		run(writer, () -> {
		});
		assertWaits(writer, reader);
	}

	private void assertWaits(Lease former, Lease next) {
		AtomicInteger seen = new AtomicInteger();
		List<CompletableFuture<Void>> waiting = new ArrayList<>();
		run(former, () -> {
			pay();
			waiting.add(inOtherThread(() -> run(next, () -> {
				seen.set(this.jdbc.queryForObject("select count(*) from paid", Integer.class));
			})));
			Await.until("the next holder waits", () -> waiting.get(0).isDone() || isWaiting());
			assertThat(waiting.get(0)).isNotDone();
		});
		waiting.get(0).join();
		assertThat(seen).hasValue(1);
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.spring.transaction.TransactionFenceTests#isolationLevels")
	void readersThatBeginTogetherOverlap(String product, String isolation) {
		use(product);
		use(connections(""), TestTimeouts.LIMIT);
		this.transactions.setIsolationLevelName("ISOLATION_" + isolation);
		for (int round = 0; round < 5; round++) {
			CyclicBarrier all = new CyclicBarrier(8);
			joinAll(holders.readers(8).stream().map((reader) -> inOtherThread(() -> {
				meet(all);
				run(reader, () -> {
					meet(all);
					pay();
				});
			})).toList());
			pay(holders.writer());
		}
		assertThat(paid()).isEqualTo(45);
	}

	@Test
	void readerWhoseFirstLockHasTakenTheSnapshotEntersAReaderSlotThatWasPublishedSince() {
		use("postgresql");
		use(connections(""), TestTimeouts.LIMIT);
		this.transactions.setIsolationLevelName("ISOLATION_REPEATABLE_READ");
		pay(holders.reader());
		pay(plain(1));
		Lease reader = holders.reader();
		CyclicBarrier step = new CyclicBarrier(2);
		CompletableFuture<Void> blocker = inOtherThread(() -> run(plain(1), () -> {
			meet(step);
			meet(step);
		}));
		meet(step);
		CompletableFuture<Void> underBoth = inOtherThread(() -> under(plain(2), () -> pay(reader)));
		Await.until("the transaction waits at the row of its first lock", this::isWaiting);
		pay(reader);
		meet(step);
		joinAll(List.of(blocker, underBoth));
		assertThat(paid()).isEqualTo(4);
	}

	@Test
	void leaderWhoseFirstLockHasTakenTheSnapshotEntersATermThatWasPublishedSince() {
		use("postgresql");
		use(connections(""), TestTimeouts.LIMIT);
		this.transactions.setIsolationLevelName("ISOLATION_REPEATABLE_READ");
		// This name comes before that of a role
		LockName first = LockName.of("2fa");
		pay(leader(1));
		pay(TenantDatabase.lease(first, 1));
		CyclicBarrier step = new CyclicBarrier(2);
		CompletableFuture<Void> blocker = inOtherThread(() -> run(TenantDatabase.lease(first, 1), () -> {
			meet(step);
			meet(step);
		}));
		meet(step);
		Lease next = TenantDatabase.lease(first, 2);
		CompletableFuture<Void> underBoth = inOtherThread(() -> under(next, () -> pay(leader(2))));
		Await.until("the transaction waits at the row of its first lock", this::isWaiting);
		pay(leader(2));
		meet(step);
		joinAll(List.of(blocker, underBoth));
		assertThat(paid()).isEqualTo(4);
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.spring.transaction.TransactionFenceTests#isolationLevels")
	void transactionsOfALeaderThatBeginTogetherOverlap(String product, String isolation) {
		use(product);
		use(connections(""), TestTimeouts.LIMIT);
		this.transactions.setIsolationLevelName("ISOLATION_" + isolation);
		for (int term = 1; term <= 5; term++) {
			CyclicBarrier all = new CyclicBarrier(8);
			joinAll(Stream.generate(leaders(term)).limit(8).map((leader) -> inOtherThread(() -> {
				meet(all);
				run(leader, () -> {
					meet(all);
					pay();
				});
			})).toList());
		}
		assertThat(paid()).isEqualTo(40);
	}

	private static Supplier<Lease> leaders(long token) {
		return () -> leader(token);
	}

	private static Lease leader(long token) {
		return TenantDatabase.lease(LockName.ofRole("accountant"), token);
	}

	@ParameterizedTest
	@MethodSource("servers")
	void optionsOfTheDriverChangeNothing(String product) {
		use(product);
		use(connections(product.equals("postgresql") ? "&preferQueryMode=simple&stringtype=unspecified&autosave=always"
				: "&useServerPrepStmts=true&useAffectedRows=true"), TestTimeouts.LIMIT);
		List<Lease> writers = holders.writersOnTheSameReaderSlots();
		for (Lease writer : writers) {
			pay(writer);
			pay(writer);
		}
		assertRefused(() -> pay(writers.get(0)));
		pay(holders.reader());
		assertRefused(() -> pay(writers.get(1)));
		assertThat(paid()).isEqualTo(5);
	}

	private DataSource connections(String options) {
		return new DriverManagerDataSource(this.database.url() + options) {

			@Override
			public Connection getConnection() throws SQLException {
				Connection connection = super.getConnection();
				new JdbcTemplate(new SingleConnectionDataSource(connection, true))
					.execute(ReadWriteFenceTests.this.database.use(ReadWriteFenceTests.this.database.shared()));
				return connection;
			}

		};
	}

	@ParameterizedTest
	@MethodSource("servers")
	void furtherTransactionsOfAWriterOverlapAndLeaveOtherKeysAlone(String product) {
		use(product);
		Lease writer = holders.writer();
		pay(writer);
		run(writer, () -> inOtherThread(() -> {
			pay(writer);
			pay(holders.writer(LockName.of("tenant", "8")));
			pay(holders.reader(LockName.of("tenant", "6")));
		}).join());
		assertThat(paid()).isEqualTo(4);
	}

	@ParameterizedTest
	@MethodSource("servers")
	void writerTakesAsManyRoundTripsAsAPlainHolder(String product) throws SQLException {
		use(product);
		boolean isPostgres = product.equals("postgresql");
		try (Connection connection = connections(isPostgres ? "&socketFactory=" + CountedSockets.class.getName() : "")
			.getConnection()) {
			use(new SingleConnectionDataSource(connection, true), TestTimeouts.LIMIT);
			LongSupplier requests = isPostgres ? CountedSockets.ROUND_TRIPS::get : () -> this.jdbc
				.queryForObject("show session status like 'Questions'", (row, index) -> row.getLong(2));
			pay(plain(1));
			long unlocked = count(requests, () -> this.transactions.executeWithoutResult((status) -> pay()));
			long plain = count(requests, () -> pay(plain(2))) - unlocked;
			assertThat(plain).isEqualTo(isPostgres ? 1 : 2);
			assertThat(count(requests, () -> pay(holders.writer())) - unlocked).as("first use")
				.isEqualTo(isPostgres ? 1 : plain + 1);
			List<Lease> writers = holders.writersOnTheSameReaderSlots();
			assertThat(count(requests, () -> pay(writers.get(0))) - unlocked).as("new reader slots").isEqualTo(plain);
			assertThat(count(requests, () -> pay(writers.get(1))) - unlocked).as("same reader slots").isEqualTo(plain);
			assertThat(count(requests, () -> pay(writers.get(1))) - unlocked).as("same lease").isOne();
			Lease reader = holders.reader();
			assertThat(count(requests, () -> pay(reader)) - unlocked).as("first reader")
				.isEqualTo(Map.of("postgresql", 6L, "mariadb", 4L, "mysql", 5L).get(product));
			assertThat(count(requests, () -> pay(reader)) - unlocked).as("further reader").isOne();
		}
	}

	private static long count(LongSupplier requests, Runnable work) {
		long before = requests.getAsLong();
		work.run();
		return requests.getAsLong() - before;
	}

	@ParameterizedTest
	@MethodSource("databases")
	void waitEndsWithAMessageThatNamesOnlyTheLock(String product) {
		use(product);
		use(this.dataSource, Duration.ofSeconds(1));
		Lease former = holders.reader();
		Lease writer = holders.writer();
		List<Lease> readers = holders.readers(6);
		if (!product.equals("h2")) {
			run(former, () -> inOtherThread(() -> assertGivesUp(writer)).join());
		}
		run(writer,
				() -> joinAll(readers.stream().map((reader) -> inOtherThread(() -> assertGivesUp(reader))).toList()));
		assertThat(paid()).isZero();
		readers.forEach(this::pay);
		assertThat(paid()).isEqualTo(6);
	}

	private void assertGivesUp(Lease lease) {
		assertThatExceptionOfType(CannotAcquireLockException.class).isThrownBy(() -> pay(lease))
			.withMessageContaining("under lock 'tenant/7' gave up")
			.satisfies(ReadWriteHolders::assertNoInnerName);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void runningTransactionIsFencedForAWriterAndReportedForAReader(String product) {
		use(product);
		Lease former = holders.reader();
		Lease writer = holders.writer();
		Lease later = holders.reader();
		payAndJoin(writer);
		assertRefused(() -> pay(former));
		try (Warnings warnings = new Warnings(UnfencedReaderWarning.class)) {
			this.transactions.executeWithoutResult((status) -> {
				this.fence.join(later);
				inOtherThread(() -> pay(later)).join();
			});
			payAndJoin(later);
			assertThat(warnings.messages()).singleElement()
				.asString()
				.contains("lock 'tenant' as SHARED", "not fenced");
		}
		assertRefused(() -> payAndJoin(writer));
		assertThat(paid()).isEqualTo(3);
	}

	private void payAndJoin(Lease lease) {
		this.transactions.executeWithoutResult((status) -> {
			pay();
			this.fence.join(lease);
		});
	}

	@ParameterizedTest
	@MethodSource("databases")
	void transactionWithinASuspendedOneDoesNotWaitForIt(String product) {
		use(product);
		this.transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		for (Lease lease : List.of(holders.reader(), holders.writer())) {
			run(lease, () -> pay(lease));
		}
		assertThat(paid()).isEqualTo(2);
	}

	/** A reader's first transaction commits its token, which must not free other rows. */
	@ParameterizedTest
	@MethodSource("servers")
	void transactionKeepsTheRowsOfAllItsLocks(String product) {
		use(product);
		LockName archive = LockName.of("archive");
		Lease writer = holders.writer(archive);
		Lease reader = holders.reader();
		under(reader, () -> assertWaits(writer, holders.reader(archive)));
		use(product);
		under(writer, () -> assertWaits(reader, holders.writer()));
	}

	@ParameterizedTest
	@MethodSource("databases")
	void removedRowsComeBack(String product) {
		use(product);
		Lease former = holders.reader();
		for (Lease lease : List.of(former, holders.writer())) {
			pay(lease);
			this.database.admin().update("delete from " + this.database.quote(this.database.shared()) + ".lock_fence");
			pay(lease);
		}
		assertRefused(() -> pay(former));
		assertThat(paid()).isEqualTo(4);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void tenantsAreFencedInTheSharedTableAndInTheirOwn(String product) {
		use(product);
		String bare = this.database.schema("bare");
		String own = this.database.schema("own");
		this.database.addFenceTable(own);
		Lease former = holders.reader();
		Lease writer = holders.writer();
		Lease later = holders.reader();
		pay(former);
		this.database.choose(own);
		pay(writer);
		assertThat(this.database.tokens(own)).hasSize(33)
			.containsExactlyInAnyOrderElementsOf(this.database.tokens(this.database.shared()));
		this.database.choose(bare);
		assertRefused(() -> pay(former));
		pay(later);
		this.database.choose(own);
		pay(later);
		assertRefused(() -> pay(writer));
		assertThat(this.database.tokens(own)).contains(later.fencingToken().value());
		assertThat(this.database.payments(own)).hasSize(2);
		assertThat(this.database.payments(bare)).hasSize(1);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void lazyConnectionIsFencedAtItsFirstStatement(String product) {
		use(product);
		use(new LazyConnectionDataSourceProxy(this.dataSource), TestTimeouts.LIMIT);
		String tenant = this.database.schema("late");
		Lease former = holders.reader();
		Lease writer = holders.writer();
		for (Lease lease : List.of(former, writer, holders.reader())) {
			this.database.choose(this.database.shared());
			run(lease, () -> {
				this.database.choose(tenant);
				pay();
			});
		}
		assertRefused(() -> pay(former));
		assertRefused(() -> pay(writer));
		assertThat(this.database.payments(tenant)).hasSize(3);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void longestNameWithTheLongestKeyHasARowForEachReaderSlot(String product) {
		use(product);
		for (String key : List.of("東".repeat(LockName.MAX_KEY_LENGTH), "東".repeat(390) + "'?")) {
			LockName lock = LockName.of("n".repeat(LockName.MAX_NAME_LENGTH), key);
			Lease former = holders.reader(lock);
			Lease writer = holders.writer(lock);
			pay(former);
			pay(writer);
			pay(writer);
			assertRefused(() -> pay(former));
			pay(holders.reader(lock));
			assertRefused(() -> pay(writer));
		}
		assertThat(this.database.tokens(this.database.shared())).hasSize(66);
	}

	@ParameterizedTest
	@MethodSource("databases")
	void writerAndPlainHolderOfAnEarlierDeploymentRefuseEachOther(String product) {
		use(product);
		Lease writer = holders.writer();
		long token = writer.fencingToken().value();
		pay(writer);
		assertRefused(() -> pay(foreign(token - 1, LockAccess.PLAIN)));
		pay(foreign(token + 1, LockAccess.PLAIN));
		assertRefused(() -> pay(writer));
	}

	@Test
	void leasesOfAnotherLockManagerHaveNoReaderSlots() {
		use("h2");
		pay(foreign(2, LockAccess.SHARED));
		pay(foreign(1, LockAccess.SHARED));
		pay(foreign(4, LockAccess.EXCLUSIVE));
		assertRefused(() -> pay(foreign(3, LockAccess.EXCLUSIVE)));
		assertThat(paid()).isEqualTo(3);
	}

	private static Lease foreign(long token, LockAccess access) {
		return new FakeLease(ReadWriteHolders.TENANT, token, null, (released) -> {
		}) {

			@Override
			public LockAccess access() {
				return access;
			}

		};
	}

	private static Lease plain(long token) {
		return TenantDatabase.lease(LockName.of("account"), token);
	}

	private boolean isWaiting() {
		return this.database.admin().queryForObject(TransactionFenceTests.waitingOn(this.product), Integer.class) > 0;
	}

	private void run(Lease lease, Runnable work) {
		under(lease, () -> this.transactions.executeWithoutResult((status) -> work.run()));
	}

	private void pay(Lease lease) {
		run(lease, this::pay);
	}

	private void pay() {
		this.jdbc.update("insert into paid values (?)", this.payments.incrementAndGet());
	}

	private int paid() {
		return this.database.payments(this.database.shared()).size();
	}

}
