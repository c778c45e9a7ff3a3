package com.example.bank;

import java.util.concurrent.CompletableFuture;

import io.quorumlock.Lease;
import io.quorumlock.LockManager;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.template.LockTemplate;

import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static com.example.bank.LockWays.WORKER;
import static com.example.bank.LockWays.request;
import static org.assertj.core.api.Assertions.assertThat;

/** Programs that release their leases themselves and write, but deserve no warning. */
@SuppressWarnings("try")
class CorrectPrograms {

	private final LockManager locks;

	private final LockTemplate template;

	private final LeaderElection election;

	private final TransactionTemplate transactions;

	CorrectPrograms(LockManager locks, LockTemplate template, LeaderElection election,
			PlatformTransactionManager manager) {
		this.locks = locks;
		this.template = template;
		this.election = election;
		this.transactions = new TransactionTemplate(manager);
	}

	@CorrectProgram
	public void permits(String key, Runnable work) throws InterruptedException {
		try (Lease lease = this.locks.acquire(request(key).withPermits(2))) {
			work.run();
		}
	}

	@CorrectProgram
	public void permitsInTransaction(String key, Runnable work) {
		this.transactions.executeWithoutResult((status) -> {
			try (Lease lease = acquire(key, 2)) {
				work.run();
			}
		});
	}

	@CorrectProgram
	public void asksForTheToken(String key, Runnable work) throws InterruptedException {
		try (Lease lease = this.locks.acquire(request(key))) {
			assertThat(lease.fencingToken().value()).isPositive();
			work.run();
		}
	}

	@CorrectProgram
	public void asksForTheTerm(String key, Runnable work) {
		Leadership leadership = this.election.leadership(LockWays.ROLE);
		try (Lease lease = leadership.enter().orElseThrow()) {
			assertThat(leadership.term()).isPresent();
			work.run();
		}
	}

	/** The thread passes its lease on, and meanwhile commits unrelated work. */
	@CorrectProgram
	public void otherThreadReleases(String key, Runnable work) throws InterruptedException {
		Lease lease = this.locks.acquire(request(key));
		work.run();
		CompletableFuture.runAsync(lease::close, WORKER).join();
	}

	@CorrectProgram
	public void otherThreadUsesTheLease(String key, Runnable work) throws InterruptedException {
		try (Lease lease = this.locks.acquire(request(key))) {
			work.run();
			CompletableFuture.runAsync(lease::ensureHeld, WORKER).join();
		}
	}

	@CorrectProgram
	public void otherThreadOutlastsTheTransaction(String key, Runnable work) {
		Lease lease = this.transactions.execute((status) -> {
			work.run();
			return acquire(key, 1);
		});
		CompletableFuture.runAsync(lease::close, WORKER).join();
	}

	@CorrectProgram
	public void writesBeforeAndAfterTheLease(String key, Runnable work) throws InterruptedException {
		work.run();
		this.locks.acquire(request(key)).close();
		work.run();
	}

	@CorrectProgram
	public void rollsBack(String key, Runnable work) throws InterruptedException {
		try (Lease lease = this.locks.acquire(request(key))) {
			this.transactions.executeWithoutResult((status) -> status.setRollbackOnly());
		}
		work.run();
	}

	@CorrectProgram
	public void runsSeveralBlocksUnderOneLease(String key, Runnable work) throws InterruptedException {
		try (Lease lease = this.locks.acquire(request(key))) {
			this.template.runUnder(lease, work);
			this.template.runUnder(lease, work);
		}
	}

	private Lease acquire(String key, int permits) {
		try {
			return this.locks.acquire(request(key).withPermits(permits));
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
