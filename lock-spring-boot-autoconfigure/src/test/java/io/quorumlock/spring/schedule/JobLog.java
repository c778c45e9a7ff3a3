package io.quorumlock.spring.schedule;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

import io.quorumlock.Lease;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.testkit.Await;

import org.springframework.core.env.Environment;
import org.springframework.util.Assert;

/**
 * The runs of jobs and items on all {@link JobInstances}, and what the test tells them.
 */
final class JobLog {

	private final Map<String, List<Entry>> entries = new ConcurrentHashMap<>();

	private final CompletableFuture<Void> unblocked = new CompletableFuture<>();

	private final Set<String> running = ConcurrentHashMap.newKeySet();

	/** The items that a job passes to {@link Jobs#forEach}. */
	volatile List<String> items = List.of();

	/** Returns the runs of a job or an item, in the order in which they began. */
	List<Entry> of(String work) {
		return this.entries.computeIfAbsent(work, (key) -> new CopyOnWriteArrayList<>());
	}

	/** Waits for the run with a number, counted from 1, and returns it. */
	Entry await(String work, int number) {
		Await.until("run " + number + " of " + work + " has begun", () -> of(work).size() >= number);
		return of(work).get(number - 1);
	}

	/** Lets all runs end that are blocked. */
	void unblock() {
		this.unblocked.complete(null);
	}

	record Entry(String instance, ScheduledRun run, Lease lease) {
	}

	/** The bean with which the jobs of one instance write to the log. */
	record Recorder(JobLog log, Environment environment) {

		ScheduledRun add(String work) {
			return add(work, ScheduledRun.current());
		}

		ScheduledRun add(String work, ScheduledRun run) {
			this.log.of(work).add(new Entry(this.environment.getProperty("lock.instance-id"), run, Lease.current()));
			return run;
		}

		void block() {
			this.log.unblocked.join();
		}

		/**
		 * Processes an item. The item {@code failing} throws an exception, and
		 * {@code slow} blocks. Each takes as many milliseconds as the property
		 * {@code work} says. An item that is being processed already is also logged as
		 * {@code overlap}.
		 */
		void process(String item) {
			add(item);
			Assert.state(!item.equals("failing"), "No answer");
			if (item.equals("slow")) {
				block();
				return;
			}
			if (!this.log.running.add(item)) {
				add("overlap");
			}
			// Holds at any speed: it stands for work, and only real-time tests ask for
			// any
			LockSupport.parkNanos(this.environment.getProperty("work", Long.class, 0L) * 1_000_000);
			this.log.running.remove(item);
		}

	}

}
