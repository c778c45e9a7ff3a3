package com.example.migrating.rollout;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The work that must be done once a day. It counts its runs on all instances. */
final class Work {

	/** The schedule of the work in all applications. */
	static final String CRON = "0 0 3 * * *";

	private final Clock clock;

	private final List<LocalDate> runs = new CopyOnWriteArrayList<>();

	private final Set<LocalDate> done = ConcurrentHashMap.newKeySet();

	private final AtomicInteger running = new AtomicInteger();

	private final AtomicInteger overlaps = new AtomicInteger();

	private volatile CompletableFuture<Void> mayEnd = CompletableFuture.completedFuture(null);

	Work(Clock clock) {
		this.clock = clock;
	}

	LocalDate today() {
		return LocalDate.now(this.clock);
	}

	void run() {
		LocalDate day = today();
		CompletableFuture<Void> end = this.mayEnd;
		boolean isAlone = this.running.incrementAndGet() == 1;
		this.runs.add(day);
		if (isAlone) {
			end.join();
		}
		else {
			this.overlaps.incrementAndGet();
		}
		this.done.add(day);
		this.running.decrementAndGet();
	}

	/** Looks before it acts, which is safe only under a lock. */
	void runUnlessDone() {
		if (!this.done.contains(today())) {
			run();
		}
	}

	/** Lets a run last until the given future is complete. */
	void lastUntil(CompletableFuture<Void> end) {
		this.mayEnd = end;
	}

	boolean hasBegunToday() {
		return this.runs.contains(today());
	}

	boolean isRunning() {
		return this.running.get() > 0;
	}

	/** Returns what has happened on the given number of days. */
	Counts counts(int days) {
		int withRun = Set.copyOf(this.runs).size();
		return new Counts(days, this.runs.size() - withRun, days - withRun, this.overlaps.get());
	}

	/** The faults among a number of scheduled times. */
	record Counts(int scheduledTimes, int doubleRuns, int missedRuns, int overlaps) {
	}

}
