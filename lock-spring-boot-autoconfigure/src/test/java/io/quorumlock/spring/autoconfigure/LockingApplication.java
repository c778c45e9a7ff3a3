package io.quorumlock.spring.autoconfigure;

import java.util.function.Consumer;

import javax.sql.DataSource;

import com.example.template.UsesTemplate;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.template.LockTemplate;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** An application whose locks and counter are in one H2 database, for locks in code. */
final class LockingApplication implements AutoCloseable {

	final CounterDatabase database = new CounterDatabase();

	final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	LockingApplication(Consumer<AnnotationConfigApplicationContext> beans, String... properties) {
		TestPropertyValues.of(this.database.property(), "spring.application.name=shop", "lock.restart-guard=0")
			.and(properties)
			.applyTo(this.context);
		new Unhurried().initialize(this.context);
		beans.accept(this.context);
		this.context.register(UsesTemplate.class, TransactionalApplication.class);
		this.context.refresh();
	}

	LockingApplication(String... properties) {
		this((context) -> {
		}, properties);
	}

	LockTemplate template() {
		return this.context.getBean(LockTemplate.class);
	}

	QuorumLockManager manager() {
		return this.context.getBean(QuorumLockManager.class);
	}

	JdbcTemplate jdbc() {
		return new JdbcTemplate(this.context.getBean(DataSource.class));
	}

	TransactionTemplate transactions() {
		return new TransactionTemplate(this.context.getBean(PlatformTransactionManager.class));
	}

	void inTransaction(Runnable work) {
		transactions().executeWithoutResult((status) -> work.run());
	}

	/** Adds one to the counter, in a transaction. */
	void add() {
		inTransaction(() -> jdbc().update("update counter set n = n + 1"));
	}

	Lease acquire(LeaseRequest request) {
		try {
			return manager().acquire(request);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Takes a lock as another thread would. */
	Lease holdElsewhere(LeaseRequest request) {
		return manager().acquireAsync(request).toCompletableFuture().join();
	}

	/**
	 * Records a higher token for all locks, as the transaction of a later holder does.
	 */
	void overtake() {
		assertThat(jdbc().update("update lock_fence set token = token + 1000000000000 where name like '%/%'"))
			.isPositive();
	}

	/** Runs a task when a {@code @TransactionalEventListener} would run. */
	static void afterCompletion(Runnable task) {
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void afterCompletion(int status) {
				task.run();
			}

		});
	}

	@Override
	public void close() {
		this.context.close();
		this.database.close();
	}

}
