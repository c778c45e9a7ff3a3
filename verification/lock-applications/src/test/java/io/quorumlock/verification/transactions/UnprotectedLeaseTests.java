package io.quorumlock.verification.transactions;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.spring.autoconfigure.LockingApplication;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.lock.advice.DefaultLockTemplate;
import io.quorumlock.spring.time.SystemTimeSource;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/** Tests the warnings about transactions under a lease that code releases itself. */
@SuppressWarnings("try")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnprotectedLeaseTests {

	private static final LeaseRequest REQUEST = LeaseRequest.of("account", "secret-key");

	private static final String UNFENCED = "Without fencing";

	private static final String TOO_EARLY = "before the commit of a transaction that is still open";

	private final AtomicLong skipped = new AtomicLong();

	private LockingApplication application;

	private LockManager manager;

	private Warnings warnings;

	@BeforeAll
	void start() {
		TimeSource real = new SystemTimeSource(false);
		TimeSource time = mock(TimeSource.class, delegatesTo(real));
		// The engine must not see the skipped time, so it applies only within
		// transactions
		willAnswer((call) -> real.nanos()
				+ (TransactionSynchronizationManager.isActualTransactionActive() ? this.skipped.get() : 0))
			.given(time)
			.nanos();
		this.application = new LockingApplication((context) -> {
			context.register(Annotated.class);
			context.registerBean(TimeSource.class, () -> time);
		});
		this.manager = this.application.manager();
		this.application.context.getBean(LeaderElection.class).campaign("boss");
		Await.until("this instance leads", leadership()::isLeader);
	}

	@BeforeEach
	void listen() {
		this.warnings = new Warnings("io.quorumlock");
	}

	@AfterEach
	void stopListening() {
		this.warnings.close();
	}

	@AfterAll
	void stop() {
		this.application.close();
	}

	@Test
	void eachPlaceIsReportedOnceAtItsFirstCall() throws InterruptedException {
		for (int call = 0; call < 3; call++) {
			try (Lease lease = this.manager.acquire(REQUEST)) {
				this.application.add();
			}
			try (Lease lease = this.manager.tryAcquire(LeaseRequest.of("name" + call)).orElseThrow()) {
				this.application.add();
			}
			try (Lease lease = leadership().enter().orElseThrow()) {
				this.application.add();
			}
			assertThat(this.warnings.messages()).hasSize(3)
				.allSatisfy((line) -> assertThat(line)
					.contains("UnprotectedLeaseTests.eachPlaceIsReportedOnceAtItsFirstCall(", UNFENCED, "LockTemplate")
					.doesNotContain("secret-key", "Entities"));
		}
		assertThat(this.warnings.messages().get(0)).contains("lock 'account'", "lock.mode: observe",
				"lock.enabled: false");
		assertThat(this.warnings.messages().get(2)).contains("role 'boss'", "runUnder");
	}

	@Test
	void releaseBeforeTheCommitIsReportedEvenIfTheTokenIsRead() {
		for (int call = 0; call < 2; call++) {
			this.application.inTransaction(() -> {
				Lease lease = this.application.acquire(REQUEST);
				assertThat(lease.fencingToken().value()).isPositive();
				lease.release().toCompletableFuture().join();
			});
		}
		assertThat(this.warnings.messages()).singleElement().asString().contains(TOO_EARLY, "LockTemplate");
	}

	@Test
	void releaseBeforeTheCommitIsReportedInTheCallbackOfAnotherCommit() {
		TransactionTemplate own = this.application.transactions();
		own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		this.application.inTransaction(() -> afterCommit(
				() -> own.executeWithoutResult((status) -> this.application.acquire(REQUEST).close())));
		assertThat(this.warnings.messages()).singleElement().asString().contains(TOO_EARLY);
	}

	@Test
	void releaseWithinALaterTransactionIsReported() {
		Lease lease = this.application.acquire(REQUEST);
		this.application.inTransaction(lease::close);
		assertThat(this.warnings.messages()).singleElement().asString().contains(TOO_EARLY);
	}

	@Test
	void leaseThatIsKeptForLongIsReportedBeforeItsRelease() {
		try (Lease lease = this.application.acquire(REQUEST)) {
			this.application.add();
			assertThat(this.warnings.messages()).isEmpty();
			this.skipped.set(Duration.ofSeconds(10).toNanos());
			this.application.add();
			// So far, the thread might have passed the lease on
			assertThat(this.warnings.messages()).isEmpty();
			lease.ensureHeld();
			this.application.add();
			assertThat(this.warnings.messages()).singleElement().asString().contains("acquired earlier", UNFENCED);
		}
		finally {
			this.skipped.set(0);
		}
		assertThat(this.warnings.messages()).hasSize(1);
	}

	@Test
	void transactionAfterTheReleaseIsLeftAlone() {
		int before = this.application.database.count();
		Lease lease = this.application.acquire(REQUEST);
		lease.close();
		this.application.add();
		assertThat(this.application.database.count()).isEqualTo(before + 1);
		assertThat(this.warnings.messages()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "no transaction", "read-only", "within read-only", "rolled back", "permits", "token",
			"late token", "term", "template", "other thread", "after commit", "within callback", "own role",
			"no bean" })
	void correctProgramGetsNoWarning(String program) throws InterruptedException {
		TransactionTemplate reading = this.application.transactions();
		reading.setReadOnly(true);
		switch (program) {
			case "no transaction" -> locked((lease) -> this.application.jdbc().update("update counter set n = n"));
			case "read-only" -> locked((lease) -> reading.executeWithoutResult((status) -> status.flush()));
			case "within read-only" ->
				reading.executeWithoutResult((status) -> this.application.acquire(REQUEST).close());
			case "rolled back" -> locked((lease) -> this.application.transactions()
				.executeWithoutResult((status) -> status.setRollbackOnly()));
			case "permits" -> {
				try (Lease lease = this.manager.acquire(LeaseRequest.of("printers").withPermits(2))) {
					this.application.add();
				}
			}
			case "token" -> locked((lease) -> this.application.inTransaction(lease::fencingToken));
			case "late token" -> locked((lease) -> {
				this.application.inTransaction(Thread::yield);
				this.application.inTransaction(lease::fencingToken);
			});
			case "term" -> {
				try (Lease lease = leadership().enter().orElseThrow()) {
					this.application.inTransaction(leadership()::term);
				}
			}
			case "template" -> locked((lease) -> this.application.template().runUnder(lease, this.application::add));
			case "other thread" -> {
				Lease lease = this.application.transactions().execute((status) -> this.application.acquire(REQUEST));
				this.application.add();
				CompletableFuture.runAsync(lease::close).join();
			}
			case "after commit" -> this.application.inTransaction(() -> {
				Lease lease = this.application.acquire(REQUEST);
				assertThat(lease.fencingToken().value()).isPositive();
				afterCommit(lease::close);
			});
			case "within callback" ->
				this.application.inTransaction(() -> afterCommit(() -> this.application.acquire(REQUEST).close()));
			case "no bean" -> {
				Lease lease = this.manager.acquire(REQUEST);
				new TransactionTemplate(new JdbcTransactionManager(this.application.context.getBean(DataSource.class)))
					.executeWithoutResult((status) -> afterCommit(lease::close));
			}
			default -> annotated().asLeader(() -> {
				try (Lease lease = leadership().enter().orElseThrow()) {
					this.application.add();
				}
			});
		}
		assertThat(this.warnings.messages()).isEmpty();
	}

	@Test
	void ownCallsOfTheLibraryGetNoWarning() throws InterruptedException {
		annotated().locked(this.application::add);
		annotated().asLeader(this.application::add);
		this.application.inTransaction(() -> annotated().locked(this.application::add));
		this.manager.execute(REQUEST, (lease) -> {
			this.application.add();
			return lease;
		});
		assertThat(this.warnings.messages()).isEmpty();
	}

	@Test
	void libraryGetsNoWarningThroughALockManagerThatDelegates() {
		LockManager decorator = mock(LockManager.class, delegatesTo(this.manager));
		DefaultLockTemplate.of(decorator, new SystemTimeSource(false)).run(REQUEST, this.application::add);
		assertThat(this.warnings.messages()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "lock.transaction=immediate, " + UNFENCED, "lock.fence-transactions=false, " + TOO_EARLY })
	void settingEndsOneWarning(String setting, String remaining) {
		try (LockingApplication other = new LockingApplication(setting)) {
			other.inTransaction(() -> other.acquire(REQUEST).close());
			try (Lease lease = other.acquire(REQUEST)) {
				other.add();
			}
		}
		assertThat(this.warnings.messages()).singleElement().asString().contains(remaining);
	}

	private void locked(Consumer<Lease> work) {
		try (Lease lease = this.application.acquire(REQUEST)) {
			work.accept(lease);
		}
	}

	private static void afterCommit(Runnable task) {
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void afterCommit() {
				task.run();
			}

		});
	}

	private Leadership leadership() {
		return this.application.context.getBean(LeaderElection.class).leadership("boss");
	}

	private Annotated annotated() {
		return this.application.context.getBean(Annotated.class);
	}

	static class Annotated {

		@DistributedLock("annotated")
		public void locked(Runnable work) {
			work.run();
		}

		@LeaderOnly("boss")
		public void asLeader(Runnable work) {
			work.run();
		}

	}

}
