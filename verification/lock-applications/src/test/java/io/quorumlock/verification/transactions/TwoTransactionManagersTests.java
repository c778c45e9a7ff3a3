package io.quorumlock.verification.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.spring.autoconfigure.LockingApplication;
import io.quorumlock.spring.fake.Warnings;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** A locked method runs within the transactions of two transaction managers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TwoTransactionManagersTests {

	private final DataSource secondDatabase = new DriverManagerDataSource(
			"jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");

	private final List<Lease> leases = new ArrayList<>();

	private LockingApplication application;

	private Stock stock;

	private Warnings warnings;

	@BeforeAll
	void start() {
		JdbcTransactionManager broker = new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));
		// As the transaction manager of Kafka does
		broker.setTransactionSynchronization(AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER);
		this.application = new LockingApplication((context) -> {
			context.register(Stock.class, SecondStock.class);
			context.registerBean("first", PlatformTransactionManager.class,
					() -> new JdbcTransactionManager(context.getBean(DataSource.class)),
					(definition) -> definition.setPrimary(true));
			context.registerBean("second", PlatformTransactionManager.class,
					() -> new JdbcTransactionManager(this.secondDatabase));
			context.registerBean("alsoSecond", PlatformTransactionManager.class,
					() -> new JdbcTransactionManager(this.secondDatabase));
			context.registerBean("broker", PlatformTransactionManager.class, () -> broker);
		});
		this.stock = this.application.context.getBean(Stock.class);
	}

	@BeforeEach
	void listen() {
		this.leases.clear();
		this.warnings = new Warnings("io.quorumlock.unprotected");
	}

	@AfterEach
	void nothingIsLeft() {
		this.warnings.close();
		assertThat(this.leases).isNotEmpty().noneMatch(Lease::isHeld);
		assertThat(TransactionSynchronizationManager.getResourceMap()).isEmpty();
	}

	@AfterAll
	void stop() {
		this.application.close();
		new JdbcTemplate(this.secondDatabase).execute("shutdown");
	}

	@ParameterizedTest
	@ValueSource(strings = { "first", "broker" })
	void lockIsKeptUntilTheJoinedTransactionHasEnded(String inner) {
		in("second", () -> {
			in(inner, () -> this.stock.inSecond(this::noteLease));
			assertThat(this.leases).allMatch(Lease::isHeld);
			in(inner, () -> this.stock.inSecond(this::noteLease));
			this.stock.inSecond(this::noteLease);
			assertThat(this.leases).containsOnly(this.leases.get(0)).allMatch(Lease::isHeld);
		});
		assertThat(this.warnings.messages()).isEmpty();
	}

	@Test
	void qualifierOfTheClassNamesTheManager() {
		in("second", () -> {
			in("first", () -> this.application.context.getBean(SecondStock.class).run(this::noteLease));
			assertThat(this.leases).allMatch(Lease::isHeld);
		});
	}

	@Test
	void nestedMethodExtendsTheLockOfItsCaller() {
		in("second", () -> {
			in("first", () -> this.stock.inFirst(() -> this.stock.inSecond(this::noteLease)));
			assertThat(this.leases).allMatch(Lease::isHeld);
		});
	}

	@Test
	void lockIsReleasedAfterARollback() {
		assertThatIllegalStateException().isThrownBy(() -> in("second", () -> {
			in("first", () -> this.stock.inSecond(this::noteLease));
			throw new IllegalStateException();
		}));
	}

	@Test
	void joinedTransactionDoesNotCommitAfterALoss() {
		int before = this.application.database.count();
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> in("first", () -> {
			in("second", () -> this.stock.inFirst(this::noteLease));
			this.application.add();
			EngineAccess.revoke(this.leases.get(0));
		}));
		assertThat(this.application.database.count()).isEqualTo(before);
	}

	@Test
	void joinedTransactionIsFencedAlthoughTheInnermostOneOnlyReads() {
		TransactionTemplate reading = transactions("second");
		reading.setReadOnly(true);
		in("first", () -> reading.executeWithoutResult((status) -> this.stock.inFirst(this::noteLease)));
		assertThat(fencedTokens()).contains(this.leases.get(0).fencingToken().value());
	}

	@ParameterizedTest
	@ValueSource(strings = { "second", "broker" })
	void longTransactionAroundShortOnesCollectsNoLocks(String outer) {
		in(outer, () -> {
			for (int item = 0; item < 3; item++) {
				in("first", () -> this.stock.inFirst(this::noteLease));
				in("first", () -> this.stock.inNewSecond(this::noteLease));
				assertThat(this.leases).noneMatch(Lease::isHeld);
			}
		});
		assertThat(this.warnings.messages()).isEmpty();
	}

	@Test
	void lockIsReleasedAsUsualWithAWarningIfItsTransactionIsUnknown() {
		in("second", () -> {
			for (int item = 0; item < 2; item++) {
				in("first", () -> this.stock.undeclared(this::noteLease));
				in("first", () -> this.application.template().run(LeaseRequest.of("stock"), this::noteLease));
				assertThat(this.leases).noneMatch(Lease::isHeld);
			}
		});
		assertThat(this.warnings.messages()).satisfiesExactly(
				(line) -> assertThat(line).contains("Stock.undeclared(", "updates in that transaction can be lost"),
				(line) -> assertThat(line).contains("The locked block at", "TwoTransactionManagersTests"));
	}

	@Test
	void outerTransactionThatCannotBeWrittenCausesNoWarning() {
		TransactionTemplate reading = transactions("second");
		reading.setReadOnly(true);
		TransactionTemplate suspending = transactions("second");
		suspending.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
		TransactionTemplate own = transactions("first");
		own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		Runnable call = () -> this.stock.alsoUndeclared(this::noteLease);
		reading.executeWithoutResult((status) -> in("first", call));
		in("second", () -> suspending.executeWithoutResult((status) -> in("first", call)));
		in("first", () -> own.executeWithoutResult((status) -> call.run()));
		in("broker", call);
		assertThat(this.warnings.messages()).isEmpty();
	}

	@Test
	void leaseThatIsReleasedBeforeTheOuterCommitIsReported() {
		in("second", () -> {
			this.leases.add(transactions("first").execute((status) -> {
				Lease lease = acquire();
				assertThat(lease.fencingToken().value()).isPositive();
				return lease;
			}));
			this.leases.get(0).close();
		});
		assertThat(this.warnings.messages()).singleElement().asString().contains("before the commit");
	}

	@Test
	void blockUnderALeaseIsReportedOnlyIfTheLeaseIsYoungerThanTheOuterTransaction() {
		try (Lease lease = acquire()) {
			in("second", () -> in("first", () -> this.application.template().runUnder(lease, this::noteLease)));
		}
		assertThat(this.warnings.messages()).isEmpty();
		in("second", () -> in("first", () -> {
			try (Lease lease = acquire()) {
				this.application.template().runUnder(lease, this::noteLease);
			}
		}));
		assertThat(this.warnings.messages()).singleElement().asString().contains("several transaction managers");
	}

	@ParameterizedTest
	@ValueSource(strings = { "second", "broker" })
	void callDoesNotWaitForTheFenceOfItsOwnOuterTransaction(String inner) {
		TransactionTemplate own = transactions("first");
		own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		in("first", () -> {
			in(inner, () -> this.stock.inFirst(() -> own.executeWithoutResult((status) -> noteLease())));
			own.executeWithoutResult((status) -> this.stock.inFirst(this::noteLease));
		});
		assertThat(this.leases).hasSize(2).containsOnly(this.leases.get(0));
	}

	@Test
	void outerTransactionIsFencedAgainAfterARollbackToASavepoint() {
		TransactionTemplate nested = transactions("first");
		nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
		in("first", () -> {
			nested.executeWithoutResult((status) -> {
				in("second", () -> this.stock.inFirst(this::noteLease));
				status.setRollbackOnly();
			});
			this.stock.inFirst(this::noteLease);
		});
		assertThat(fencedTokens()).contains(this.leases.get(1).fencingToken().value());
	}

	@Test
	void outerTransactionThatOnlyReadsIsNeitherFencedNorKeepsTheLock() {
		TransactionTemplate reading = transactions("first");
		reading.setReadOnly(true);
		reading.executeWithoutResult((status) -> {
			in("second", () -> this.stock.inFirst(this::noteLease));
			assertThat(this.leases).noneMatch(Lease::isHeld);
		});
		assertThat(fencedTokens()).doesNotContain(this.leases.get(0).fencingToken().value());
	}

	@Test
	void methodJoinsTheTransactionOfAnotherManagerOfItsDatabase() {
		in("alsoSecond", () -> {
			in("first", () -> this.stock.inSecond(this::noteLease));
			assertThat(this.leases).allMatch(Lease::isHeld);
		});
	}

	@Test
	void callbackOfACommitDoesNotWaitForTheFenceOfTheOuterTransaction() {
		TransactionTemplate own = transactions("first");
		own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
		in("first", () -> in("second", () -> {
			this.stock.inSecond(this::noteLease);
			LockingApplication
				.afterCompletion(() -> own.executeWithoutResult((status) -> this.stock.inFirst(this::noteLease)));
		}));
		assertThat(this.leases).hasSize(2).doesNotHaveDuplicates();
	}

	@Test
	void olderLeaseThatIsReleasedWithinTheOuterTransactionIsKeptUntilItsEnd() {
		Lease lease = acquire();
		in("second", () -> {
			in("first", () -> this.application.template().runUnder(lease, this::noteLease));
			lease.close();
			assertThat(lease.isHeld()).isTrue();
		});
	}

	private List<Long> fencedTokens() {
		return this.application.jdbc().queryForList("select token from lock_fence", Long.class);
	}

	private Lease acquire() {
		return this.application.acquire(LeaseRequest.of("stock"));
	}

	private void in(String manager, Runnable work) {
		transactions(manager).executeWithoutResult((status) -> work.run());
	}

	private TransactionTemplate transactions(String manager) {
		return new TransactionTemplate(this.application.context.getBean(manager, PlatformTransactionManager.class));
	}

	private void noteLease() {
		this.leases.add(Lease.current());
	}

	static class Stock {

		@Transactional
		@DistributedLock("stock")
		public void inFirst(Runnable work) {
			work.run();
		}

		@Transactional("second")
		@DistributedLock("stock")
		public void inSecond(Runnable work) {
			work.run();
		}

		@Transactional(transactionManager = "second", propagation = Propagation.REQUIRES_NEW)
		@DistributedLock("stock")
		public void inNewSecond(Runnable work) {
			work.run();
		}

		@DistributedLock("stock")
		public void undeclared(Runnable work) {
			work.run();
		}

		@DistributedLock("stock")
		public void alsoUndeclared(Runnable work) {
			work.run();
		}

	}

	@Qualifier("second")
	static class SecondStock {

		@Transactional
		@DistributedLock("stock")
		public void run(Runnable work) {
			work.run();
		}

	}

}
