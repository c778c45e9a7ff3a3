package com.example.readme;

import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.quorumlock.Lease;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.testkit.junit.RealTime;

import org.springframework.scheduling.annotation.Scheduled;

/**
 * The work that {@link NodeReplacementTests} adds to the service of the README. All
 * instances write to one {@link Journal}, which nothing but the locks protects.
 */
@RealTime
class Books {

	private final Journal journal;

	Books(Journal journal) {
		this.journal = journal;
	}

	@DistributedLock(name = "balance", waitTime = "2m")
	public void add() throws InterruptedException {
		Lease lease = Lease.current();
		this.journal.tokens.add(lease.fencingToken().value());
		long balance = this.journal.balance.get();
		Thread.sleep(2);
		this.journal.balance.set(balance + 1);
		this.journal.updates.incrementAndGet();
	}

	@Scheduled(fixedRate = 1, timeUnit = TimeUnit.DAYS)
	@DistributedLock("daily")
	public void daily() {
		this.journal.dailyRuns.incrementAndGet();
	}

	@Scheduled(cron = "*/2 * * * * *")
	@DistributedLock("frequent")
	public void frequent() {
		this.journal.frequentRuns.add(ScheduledRun.current().dueAt());
	}

	@Scheduled(fixedRate = 1000)
	@DistributedLock("paused")
	public void paused() {
		this.journal.pausedRuns.incrementAndGet();
	}

	static final class Journal {

		final AtomicLong balance = new AtomicLong();

		final AtomicLong updates = new AtomicLong();

		final Queue<Long> tokens = new ConcurrentLinkedQueue<>();

		final AtomicLong dailyRuns = new AtomicLong();

		final AtomicLong pausedRuns = new AtomicLong();

		/** The scheduled time of each run. */
		final Queue<Instant> frequentRuns = new ConcurrentLinkedQueue<>();

		final Queue<Exception> failedCalls = new ConcurrentLinkedQueue<>();

	}

}
