package io.quorumlock.verification.transactions;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.LockName;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests locked methods that are called within a reactive transaction.
 */
class ReactiveTransactionWarningTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class))
		.withUserConfiguration(FakeLockManager.class, FakeLeaderElection.class, Transactions.class, Bank.class);

	private final Warnings warnings = new Warnings("io.quorumlock.spring.transaction.ReactiveTransactionWarning");

	@AfterEach
	void close() {
		this.warnings.close();
	}

	@Test
	void releaseBeforeTheCommitIsLoggedOnceForEachMethod() {
		this.runner.run((context) -> {
			Bank bank = context.getBean(Bank.class);
			Transactions transactions = context.getBean(Transactions.class);
			bank.inTransaction(bank.deposit().then(bank.deposit())).block();
			TransactionalOperator.create(transactions).transactional(bank.depositAll()).blockLast();
			assertThat(transactions.lockedAtCommit).containsExactly(false, false);
			assertThat(this.warnings.messages()).satisfiesExactly(
					(first) -> assertThat(first).contains("Bank.deposit takes lock 'account'", "Take the lock first"),
					(second) -> assertThat(second).contains("Bank.depositAll "));
		});
	}

	@Test
	void correctApplicationGetsNoWarning() {
		this.runner.run((context) -> {
			Bank bank = context.getBean(Bank.class);
			bank.lockFirst(bank.deposit()).block();
			assertThat(context.getBean(Transactions.class).lockedAtCommit).containsExactly(true);
			bank.inTransaction(Mono.empty()).then(bank.deposit()).block();
			bank.readOnly(bank.deposit()).block();
			bank.inTransaction(bank.commitsByItself()).block();
			context.getBean(FakeLeaderElection.class).led.add("default");
			bank.inTransaction(bank.asLeader()).block();
			assertThat(this.warnings.messages()).isEmpty();
		});
	}

	@Test
	void applicationThatAsksForTheEarlyReleaseGetsNoWarning() {
		this.runner.withPropertyValues("lock.transaction=immediate").run((context) -> {
			Bank bank = context.getBean(Bank.class);
			bank.inTransaction(bank.deposit()).block();
			assertThat(this.warnings.messages()).isEmpty();
		});
	}

	@EnableTransactionManagement
	static class Bank {

		@DistributedLock("account")
		public Mono<Void> deposit() {
			return Mono.empty();
		}

		@DistributedLock("account")
		public Flux<Void> depositAll() {
			return Flux.empty();
		}

		@DistributedLock("account")
		@Transactional(propagation = Propagation.REQUIRES_NEW, timeoutString = "${timeout:600}")
		public Mono<Void> commitsByItself() {
			return Mono.empty();
		}

		@LeaderOnly
		public Mono<Void> asLeader() {
			return Mono.empty();
		}

		@DistributedLock("account")
		@Transactional
		public Mono<Void> lockFirst(Mono<Void> work) {
			return work;
		}

		@Transactional
		public Mono<Void> inTransaction(Mono<Void> work) {
			return work;
		}

		@Transactional(readOnly = true)
		public Mono<Void> readOnly(Mono<Void> work) {
			return work;
		}

	}

	/** Has the same base class as the transaction managers of R2DBC and MongoDB. */
	@SuppressWarnings("serial")
	static class Transactions extends AbstractReactiveTransactionManager {

		private final List<Boolean> lockedAtCommit = new ArrayList<>();

		private final FakeLockManager locks;

		Transactions(FakeLockManager locks) {
			this.locks = locks;
		}

		@Override
		protected Object doGetTransaction(TransactionSynchronizationManager manager) {
			return new Object();
		}

		@Override
		protected Mono<Void> doBegin(TransactionSynchronizationManager manager, Object transaction,
				TransactionDefinition definition) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doCommit(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return Mono.fromRunnable(() -> this.lockedAtCommit.add(this.locks.isHeld(LockName.of("account"))));
		}

		@Override
		protected Mono<Void> doRollback(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return Mono.empty();
		}

	}

}
