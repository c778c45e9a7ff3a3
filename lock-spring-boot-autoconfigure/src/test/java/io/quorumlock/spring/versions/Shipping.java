package io.quorumlock.spring.versions;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.JobName;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.ItemProgress;
import io.quorumlock.spring.schedule.stored.JobStatus;
import io.quorumlock.testkit.Await;

import org.springframework.scheduling.annotation.Scheduled;

/**
 * The part of {@link CounterApplication} that uses what version 0.4 has added to jobs: an
 * explicit name, items with several steps, the progress of a round, and the saved
 * schedule. The argument {@value #ARGUMENT} adds it.
 */
class Shipping {

	static final String ARGUMENT = "--shipping";

	/** The answer to {@code progress} after {@code fail}. */
	static final String FAILED_ROUND = "1 of 2 done, 1 failed: [parcel/piano IllegalStateException: Too heavy]";

	static final String TRACKING = "tracking";

	private static final String JOB = "shipping";

	private static final List<String> PARCELS = List.of("book", "piano");

	private final Jobs jobs;

	private final JobCoordinator coordinator;

	private final List<String> work = new CopyOnWriteArrayList<>();

	private volatile boolean hasCrane;

	Shipping(Jobs jobs, JobCoordinator coordinator) {
		this.jobs = jobs;
		this.coordinator = coordinator;
	}

	@JobName(JOB)
	@Scheduled(fixedRate = 1, initialDelay = 1, timeUnit = TimeUnit.DAYS)
	public void ship() {
		this.jobs.forEach("parcel", PARCELS, (parcel) -> this.work.add("pack " + parcel));
		this.jobs.forEach("parcel", PARCELS, this::send);
	}

	private void send(String parcel) {
		if (parcel.equals("piano") && !this.hasCrane) {
			throw new IllegalStateException("Too heavy");
		}
		this.work.add("send " + parcel);
	}

	@Scheduled(cron = "${tracking.cron:* * * * * *}", zone = "UTC")
	@DistributedLock(TRACKING)
	public void track() {
		// Only its schedule matters
	}

	/** Carries out a command of a test, and returns the answer. */
	public String answer(String command) {
		switch (command) {
			case "pause-tracking" -> this.jobs.pause(TRACKING, null);
			case "fail" -> runUntil(HistoryEntry.Outcome.FAILED);
			case "repeat" -> {
				this.hasCrane = true;
				runUntil(HistoryEntry.Outcome.SUCCEEDED);
			}
			case "progress" -> {
				return progress();
			}
			case "work" -> {
				return this.work.stream().sorted().toList().toString();
			}
			default -> throw new IllegalArgumentException(command);
		}
		return CounterApplication.DONE;
	}

	private void runUntil(HistoryEntry.Outcome outcome) {
		this.jobs.run(JOB);
		Await.until("the round has ended as " + outcome, () -> {
			JobStatus status = status();
			ItemProgress items = status.items();
			return items != null && items.done() + items.failed() == PARCELS.size()
					&& status.runs().stream().anyMatch((run) -> run.outcome() == outcome && run.duration() != null);
		});
	}

	private String progress() {
		ItemProgress items = status().items();
		if (items == null) {
			return "no round";
		}
		return "%d of %d done, %d failed: %s".formatted(items.done(), items.total(), items.failed(),
				items.failures().stream().map((failure) -> failure.item() + " " + failure.error()).toList());
	}

	private JobStatus status() {
		return this.coordinator.readStatus(JOB).join();
	}

}
