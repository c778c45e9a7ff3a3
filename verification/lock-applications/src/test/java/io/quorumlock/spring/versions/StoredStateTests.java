package io.quorumlock.spring.versions;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.NodeHealth;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceSweep;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Mailbox;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.versions.Store.Product;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PortableDatabase;
import io.quorumlock.testkit.PortableEngine;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * This version opens what the releases have stored, in tables that an administrator has
 * made for them. {@link StoredStateRecorder} has recorded it.
 */
@Tag("gate")
class StoredStateTests {

	@ParameterizedTest
	@CsvSource({ "0.2, REDIS", "0.2, POSTGRESQL", "0.2, H2", "0.3, REDIS", "0.3, POSTGRESQL", "0.3, H2" })
	void whatAReleaseStoredIsKnown(String release, Product product) throws Exception {
		try (Store store = Store.start(product, 1)) {
			load(store, release);
			List<String> arguments = store.arguments("--lock.namespace=shop", "--lock.instance-id=present",
					"--lock.jdbc.initialize-schema=never", Catalog.ARGUMENT);
			try (ConfigurableApplicationContext context = CounterApplication.start(arguments.toArray(String[]::new))) {
				assertMarkerLetsTheStoreVote(context);
				assertLocksAndSavedRuns(context);
				if (!release.equals("0.2")) {
					assertJobsAndPermits(context);
				}
				assertJobsSurviveARefactoring(store, release);
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "0.2, MARIADB", "0.3, MARIADB", "0.3, MYSQL" })
	@Installed({ "mariadbd", "mysqld" })
	@Tag("slow")
	void whatAReleaseStoredOnAnInstalledServerIsKnown(String release, Product product) throws Exception {
		whatAReleaseStoredIsKnown(release, product);
	}

	@ParameterizedTest
	@CsvSource({ "0.4, REDIS", "0.4, POSTGRESQL", "0.4, H2", "0.5, REDIS", "0.5, POSTGRESQL", "0.5, H2",
			"1.0-rc1, REDIS", "1.0-rc1, POSTGRESQL", "1.0-rc1, H2", "1.0-rc2, REDIS", "1.0-rc2, POSTGRESQL",
			"1.0-rc2, H2", "1.0-rc3, REDIS", "1.0-rc3, POSTGRESQL", "1.0-rc3, H2", "1.0-rc3, PORTABLE" })
	void schedulesRoundsAndTheRollCallAreKnownToo(String release, Product product) throws Exception {
		try (Store store = Store.start(product, 1)) {
			load(store, release);
			if (release.equals("0.4") && product.hasRollCall()) {
				assertEntryOfTheReleaseDelaysTheAdmission(store);
			}
			// This comes first, so that only the release has saved jobs under their ids
			assertJobsSurviveARefactoring(store, release);
			try (ConfigurableApplicationContext context = start(store)) {
				assertMarkerLetsTheStoreVote(context);
				assertLocksAndSavedRuns(context);
				assertJobsAndPermits(context);
				assertScheduleCountsFromTheStartOfTheRelease(context);
				assertOnlyTheFailedStepIsRepeated(context.getBean(Shipping.class));
				if (!release.equals("0.4")) {
					assertReaderAndWriterKeepTheirReaderSlots(context.getBean(Archive.class));
				}
				if (product.hasBookmark() && !List.of("0.4", "0.5").contains(release)) {
					assertCleanupGoesOnFromTheBookmark(context);
				}
				if (!List.of("0.4", "0.5", "1.0-rc1").contains(release)) {
					assertThat(Billing.answer(context, "status", "north"))
						.isEqualTo("run by released, paused by released");
					assertThat(Billing.answer(context, "status", "south")).isEqualTo("run by nobody, paused by nobody");
				}
				if (product.hasRollCall()) {
					if (release.equals("0.4")) {
						assertReleaseKeepsTheRollCallOff(store, context);
					}
					else {
						assertReleaseIsOnTheSameView(store, context);
					}
				}
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "0.4, MARIADB", "0.4, MYSQL", "0.4, MONGODB", "0.4, ETCD", "0.5, MARIADB", "0.5, MYSQL",
			"0.5, MONGODB", "0.5, ETCD", "1.0-rc1, MARIADB", "1.0-rc1, MYSQL", "1.0-rc1, MONGODB", "1.0-rc1, ETCD",
			"1.0-rc2, MARIADB", "1.0-rc2, MYSQL", "1.0-rc2, MONGODB", "1.0-rc2, ETCD", "1.0-rc3, MARIADB",
			"1.0-rc3, MYSQL", "1.0-rc3, MONGODB", "1.0-rc3, ETCD" })
	@Installed({ "mariadbd", "mysqld", "mongod", "etcd" })
	@Tag("slow")
	void schedulesAndRoundsOnAnInstalledServerAreKnownToo(String release, Product product) throws Exception {
		schedulesRoundsAndTheRollCallAreKnownToo(release, product);
	}

	@ParameterizedTest
	@ValueSource(strings = { "0.5", "1.0-rc1", "1.0-rc2", "1.0-rc3" })
	void loggedCopyOfTheValuesIsEnough(String release) throws Exception {
		try (Store store = Store.start(Product.POSTGRESQL, 1)) {
			load(store, release);
			new JdbcTemplate(new DriverManagerDataSource(store.url()))
				.update("update lock_name set texts = null where name <> ''");
			try (ConfigurableApplicationContext context = start(store)) {
				assertMarkerLetsTheStoreVote(context);
				assertLocksAndSavedRuns(context);
				assertThat(context.getBean(Catalog.class).answer(List.of("paused-by"))).isEqualTo("released");
			}
		}
	}

	/** Without its lease of etcd, the lock would outlast the test. */
	@ParameterizedTest
	@ValueSource(strings = { "0.5", "1.0-rc1", "1.0-rc2", "1.0-rc3" })
	@Installed("etcd")
	@Tag("slow")
	void locksEndWithTheLeaseOfEtcd(String release) throws Exception {
		try (Store store = Store.start(Product.ETCD, 1)) {
			load(store, release);
			try (ConfigurableApplicationContext context = start(store)) {
				assertMarkerLetsTheStoreVote(context);
				assertThat(ask(context, CounterApplication.HELD)).isInstanceOf(Answer.Taken.class);
				new EtcdState(store).endLeases();
				context.getBean(LockManager.class).acquire(LeaseRequest.of(CounterApplication.HELD)).close();
			}
		}
	}

	/** The release has ended in the middle of a sweep through the fence table. */
	@ParameterizedTest
	@CsvSource({ "1.0-rc1, POSTGRESQL", "1.0-rc1, H2", "1.0-rc2, POSTGRESQL", "1.0-rc2, H2", "1.0-rc3, POSTGRESQL",
			"1.0-rc3, H2" })
	void sweepGoesOnWhereTheReleaseHasStopped(String release, Product product) throws Exception {
		try (Store store = Store.start(product, 1); Connection connection = DriverManager.getConnection(store.url())) {
			load(store, release);
			OldFenceRows rows = new OldFenceRows(store);
			rows.add();
			FenceSweep sweep = new FenceSweep(new Fence("lock_"), null);
			FenceSweep.State state;
			do {
				state = sweep.step(connection).state();
			}
			while (state == FenceSweep.State.GOING_ON);
			assertThat(state).isEqualTo(FenceSweep.State.COMPLETE);
			assertThat(rows.hasFirst()).as("a row on the page that the release has passed").isTrue();
			assertThat(rows.hasLast()).as("a row on a later page").isFalse();
		}
	}

	@ParameterizedTest
	@CsvSource({ "1.0-rc1, MARIADB", "1.0-rc1, MYSQL", "1.0-rc2, MARIADB", "1.0-rc2, MYSQL", "1.0-rc3, MARIADB",
			"1.0-rc3, MYSQL" })
	@Installed({ "mariadbd", "mysqld" })
	@Tag("slow")
	void sweepOnAnInstalledServerGoesOnWhereTheReleaseHasStopped(String release, Product product) throws Exception {
		sweepGoesOnWhereTheReleaseHasStopped(release, product);
	}

	@ParameterizedTest
	@CsvSource({ "1.0-rc2, H2", "1.0-rc3, H2" })
	void mailOfTheReleaseIsRead(String release, Product product) throws Exception {
		try (Store store = Store.start(product, 1)) {
			load(store, release);
			// Mail lasts for a minute at most, and has to outlast the test
			new JdbcTemplate(new DriverManagerDataSource(store.url()))
				.update("update lock_session set expires_at = expires_at + ? "
						+ "where id like '@command:%' or id like '@notice:%'", Duration.ofDays(1).toMillis());
			try (ConfigurableApplicationContext context = start(store)) {
				assertMarkerLetsTheStoreVote(context);
				Mailbox.Mail mail = Letters.ask(context, (mailbox) -> mailbox.read(true));
				assertThat(mail.commands()).extracting(Mailbox.Command::text).containsExactly(Letters.COMMAND);
				assertThat(mail.notices()).extracting(Mailbox.Notice::instance, Mailbox.Notice::text)
					.containsExactly(tuple("released", "stands head 0"));
				assertThat(Letters.ask(context, (mailbox) -> mailbox.find("released", "unused")).polledKinds())
					.contains("end");
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "1.0-rc2, MARIADB", "1.0-rc2, MYSQL", "1.0-rc3, MARIADB", "1.0-rc3, MYSQL" })
	@Installed({ "mariadbd", "mysqld" })
	@Tag("slow")
	void mailOfTheReleaseOnAnInstalledServerIsRead(String release, Product product) throws Exception {
		mailOfTheReleaseIsRead(release, product);
	}

	/** A mark that is not understood would be replaced by one of the first generation. */
	@ParameterizedTest
	@ValueSource(strings = "1.0-rc3")
	void quorumThatTheReleaseLeftInSyncKeepsItsMark(String release) throws Exception {
		try (QuorumState quorum = new QuorumState()) {
			quorum.load(read(QuorumState.resource(release)));
			List<String> marks = quorum.marks();
			try (ConfigurableApplicationContext context = start(quorum.store())) {
				QuorumState.awaitSync(context.getBean(QuorumLockManager.class));
				assertThat(quorum.marks()).isEqualTo(marks).allMatch((mark) -> mark.startsWith("1 2 2 set "));
				assertLocksAndSavedRuns(context);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = "1.0-rc3")
	void portableFenceKnowsTheRowsOfTheRelease(String release) throws Exception {
		String recorded = read(PortableFenceState.resource(release));
		assertThat(recorded).as("a script that has run must not change").contains(read(PortableFenceState.SCRIPT));
		try (PortableDatabase derby = PortableEngine.DERBY.create(); Connection connection = derby.connect()) {
			PortableFenceState fence = new PortableFenceState(connection, derby.tablePrefix());
			fence.load(recorded);
			assertThat(fence.enter(PortableFenceState.TOKEN - 1)).isEqualTo(Fence.Outcome.REFUSED);
			assertThat(fence.enter(PortableFenceState.TOKEN + 1)).isEqualTo(Fence.Outcome.ENTERED);
			fence.sweep();
			assertThat(fence.rows()).as("the row of the lock, and that of the cleanup").hasSize(2);
		}
	}

	private static ConfigurableApplicationContext start(Store store) {
		return CounterApplication.start(store.arguments("--lock.namespace=shop", "--lock.instance-id=present",
				"--lock.jdbc.initialize-schema=never", Catalog.ARGUMENT, Shipping.ARGUMENT, Archive.ARGUMENT)
			.toArray(String[]::new));
	}

	private static void load(Store store, String release) throws Exception {
		String recorded = read(StoredState.resource(release, store.product()));
		for (String script : StoredState.scripts(store, release)) {
			assertThat(recorded).as("a script that has run must not change").contains(read(script));
		}
		StoredState.load(store, recorded);
	}

	private static String read(String resource) throws IOException {
		return new ClassPathResource(resource).getContentAsString(StandardCharsets.UTF_8);
	}

	private static void assertMarkerLetsTheStoreVote(ConfigurableApplicationContext context) {
		Await.until("the store answers", () -> health(context).up());
		assertThat(health(context)).matches(NodeHealth::voting);
	}

	private static NodeHealth health(ConfigurableApplicationContext context) {
		return context.getBean(LockManager.class).health().toCompletableFuture().join().nodes().get(0);
	}

	private static void assertLocksAndSavedRuns(ConfigurableApplicationContext context) throws InterruptedException {
		LockManager locks = context.getBean(LockManager.class);
		assertThatExceptionOfType(LockNotAcquiredException.class)
			.isThrownBy(() -> locks.acquire(LeaseRequest.of(CounterApplication.HELD).withWaitTime(Duration.ZERO)));
		assertThat(ask(context, CounterApplication.HELD)).isInstanceOfSatisfying(Answer.Taken.class,
				(taken) -> assertThat(taken.holder()).isEqualTo("released"));
		assertThat(ask(context, CounterApplication.RELEASED)).isInstanceOfSatisfying(Answer.Free.class,
				(free) -> assertThat(free.highestToken()).isPositive());
		try (Lease lease = locks.acquire(LeaseRequest.of(CounterApplication.RELEASED))) {
			assertThat(lease.checkpoint("page").read()).map(Checkpoint.Saved::text).hasValue("17");
		}
		assertThat(lastRun(context)).extracting(SavedRun::instance).isEqualTo("released");
	}

	private static void assertJobsAndPermits(ConfigurableApplicationContext context) throws InterruptedException {
		Catalog catalog = context.getBean(Catalog.class);
		assertThat(catalog.answer(List.of("paused-by"))).isEqualTo("released");
		assertThat(catalog.answer(List.of("last-export"))).isEqualTo("FAILED on released with " + Catalog.ERROR);
		context.getBean(TickingScheduler.class).tick("sendInvoices");
		catalog.answer(List.of("refresh", "1", "apple", "pear", "plum"));
		assertThat(catalog.answer(List.of("work"))).as("neither paused nor done by the release").isEqualTo("[plum]");
		assertThat(catalog.answer(List.of("permit"))).isEqualTo("granted");
		assertThat(catalog.answer(List.of("permit"))).as("the permit that the release holds").isEqualTo("refused");
	}

	/**
	 * The job is due every second but has never run, so only the saved schedule says
	 * which time it missed first.
	 */
	private static void assertScheduleCountsFromTheStartOfTheRelease(ConfigurableApplicationContext context) {
		JobCoordinator jobs = context.getBean(JobCoordinator.class);
		Instant exportedAt = jobs.readStatus(Catalog.EXPORT).join().last().startedAt();
		Supplier<Instant> next = () -> jobs.readStatus(Shipping.TRACKING).join().next();
		Await.until("the saved schedule is in force", () -> next.get().isBefore(exportedAt.plusSeconds(1)));
		assertThat(next.get()).isAfter(exportedAt.minus(Duration.ofMinutes(1)));
	}

	private static void assertOnlyTheFailedStepIsRepeated(Shipping shipping) {
		assertThat(shipping.answer("progress")).isEqualTo(Shipping.FAILED_ROUND);
		shipping.answer("repeat");
		assertThat(shipping.answer("work")).isEqualTo("[send piano]");
	}

	private static void assertReaderAndWriterKeepTheirReaderSlots(Archive archive) throws InterruptedException {
		assertThat(archive.answer(List.of("try", "SHARED", "index"))).isEqualTo("refused");
		assertThat(archive.answer(List.of("try", "EXCLUSIVE", "letters"))).isEqualTo("refused");
		archive.answer(List.of("take", "SHARED", "letters"));
	}

	private static void assertCleanupGoesOnFromTheBookmark(ConfigurableApplicationContext context) {
		assertThat(Bookmarks.claim(context, Bookmarks.CLAIM)).as("while the release has the claim").isEmpty();
		// For an instance with far shorter claims, that of the release does not count
		assertThat(Bookmarks.claim(context, Duration.ofSeconds(30))).contains(Bookmarks.NEXT);
	}

	/** The entry of the release counts, and its flag leaves the roll call on. */
	private static void assertReleaseIsOnTheSameView(Store store, ConfigurableApplicationContext context) {
		Await.sparinglyUntil("the view has both instances", () -> StoredState.view(store),
				new StoredState.View(2, 1)::equals);
		store.loseData();
		Await.until("the roll call waits for the release", () -> health(context).detail(),
				(detail) -> detail.contains("the roll call is waiting for 1 of 2 instances"));
	}

	/** Afterwards the entry is removed, because jobs would wait 30 seconds for it. */
	private static void assertEntryOfTheReleaseDelaysTheAdmission(Store store) throws SQLException {
		List<String> arguments = store.arguments("--lock.namespace=other", "--lock.jdbc.initialize-schema=never");
		try (ConfigurableApplicationContext context = CounterApplication.start(arguments.toArray(String[]::new))) {
			Await.until("the instance is a newcomer", () -> health(context).detail().contains("new in the roll call"));
		}
		StoredState.removeLegacyEntries(store);
	}

	/** The flag of the release is recognized, and keeps the present roll call off. */
	private static void assertReleaseKeepsTheRollCallOff(Store store, ConfigurableApplicationContext context) {
		store.loseData();
		Await.until("there is no roll call",
				() -> health(context).detail().contains("an instance without it has used the store within a day"));
	}

	/**
	 * Starts the next deployment, in which the classes have other names. None of the jobs
	 * has run since the upgrade.
	 */
	private static void assertJobsSurviveARefactoring(Store store, String release) {
		List<String> arguments = store.arguments("--lock.namespace=shop", "--lock.instance-id=refactored",
				"--lock.jdbc.initialize-schema=never");
		try (ConfigurableApplicationContext context = CounterApplication.start(RefactoredApplication.class,
				arguments.toArray(String[]::new))) {
			assertMarkerLetsTheStoreVote(context);
			Function<String, JobStatus> status = (job) -> context.getBean(JobCoordinator.class).readStatus(job).join();
			TickingScheduler scheduler = context.getBean(TickingScheduler.class);
			Await.until("the last run was carried over", () -> status.apply("everyHour").last() != null);
			scheduler.tick("everyHour");
			assertThat(status.apply("everyHour").last().instance()).isEqualTo("released");
			if (!release.equals("0.2")) {
				Await.until("the pause and the history were carried over",
						() -> status.apply("bill").paused() != null && !status.apply("writeFiles").runs().isEmpty());
				scheduler.tick("bill");
				assertThat(status.apply("bill").paused().instance()).isEqualTo("released");
				assertThat(status.apply("writeFiles").runs()).extracting(HistoryEntry::error)
					.containsExactly(Catalog.ERROR);
			}
			assertThat(context.getBean(RefactoredApplication.class).work()).isEmpty();
		}
	}

	/** Asks the node itself who has a lock, and for its fence. */
	private static Answer ask(ConfigurableApplicationContext context, String lock) {
		LeaseNodes nodes = context.getBean(LeaseNodes.class);
		List<Operation> query = List.of(new Operation.QueryOwner("shop/" + lock));
		CompletableFuture<BatchResult> result = new CompletableFuture<>();
		nodes.timers().schedule(0, () -> nodes.nodes().get(0).submit(query, result::complete));
		return ((BatchResult.Answered) result.join()).answers().get(0);
	}

	/** Calls the job, which does not run, as it is not due. */
	private static SavedRun lastRun(ConfigurableApplicationContext context) {
		context.getBean(CounterApplication.class).callJob();
		JobCoordinator runs = context.getBean(JobCoordinator.class);
		Supplier<SavedRun> last = () -> runs.readStatus("runHourly").join().last();
		Await.until("the last run was read", () -> last.get() != null);
		return last.get();
	}

}
