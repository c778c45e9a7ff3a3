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
public final class LockingApplication implements AutoCloseable {

	public final CounterDatabase database = new CounterDatabase();

	public final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	public LockingApplication(Consumer<AnnotationConfigApplicationContext> beans, String... properties) {
		TestPropertyValues.of(this.database.property(), "spring.application.name=shop", "lock.restart-guard=0")
			.and(properties)
			.applyTo(this.context);
		new Unhurried().initialize(this.context);
		beans.accept(this.context);
		this.context.register(UsesTemplate.class, TransactionalApplication.class);
		this.context.refresh();
	}

	public LockingApplication(String... properties) {
		this((context) -> {
		}, properties);
	}

	public LockTemplate template() {
		return this.context.getBean(LockTemplate.class);
	}

	public QuorumLockManager manager() {
		return this.context.getBean(QuorumLockManager.class);
	}

	public JdbcTemplate jdbc() {
		return new JdbcTemplate(this.context.getBean(DataSource.class));
	}

	public TransactionTemplate transactions() {
		return new TransactionTemplate(this.context.getBean(PlatformTransactionManager.class));
	}

	public void inTransaction(Runnable work) {
		transactions().executeWithoutResult((status) -> work.run());
	}

	/** Adds one to the counter, in a transaction. */
	public void add() {
		inTransaction(() -> jdbc().update("update counter set n = n + 1"));
	}

	public Lease acquire(LeaseRequest request) {
		try {
			return manager().acquire(request);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Takes a lock as another thread would. */
	public Lease holdElsewhere(LeaseRequest request) {
		return manager().acquireAsync(request).toCompletableFuture().join();
	}

	/**
	 * Records a higher token for all locks, as the transaction of a later holder does.
	 */
	public void overtake() {
		assertThat(jdbc().update("update lock_fence set token = token + 1000000000000 where name like '%/%'"))
			.isPositive();
	}

	/** Runs a task when a {@code @TransactionalEventListener} would run. */
	public static void afterCompletion(Runnable task) {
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
