package io.quorumlock.spring.versions;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.JobName;
import io.quorumlock.job.Jobs;
import io.quorumlock.testkit.Await;

import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;

import static io.quorumlock.spring.versions.Internals.call;
import static io.quorumlock.spring.versions.Internals.list;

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

	private final ApplicationContext context;

	private final List<String> work = new CopyOnWriteArrayList<>();

	private volatile boolean hasCrane;

	Shipping(Jobs jobs, ApplicationContext context) {
		this.jobs = jobs;
		this.context = context;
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
			case "fail" -> runUntil("FAILED");
			case "repeat" -> {
				this.hasCrane = true;
				runUntil("SUCCEEDED");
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

	private void runUntil(String outcome) {
		this.jobs.run(JOB);
		Await.until("the round has ended as " + outcome, () -> {
			Object status = status();
			Object items = call(status, "items");
			return items != null
					&& ((Number) call(items, "done")).intValue()
							+ ((Number) call(items, "failed")).intValue() == PARCELS.size()
					&& list(status, "runs").stream()
						.anyMatch((run) -> call(run, "outcome").toString().equals(outcome)
								&& call(run, "duration") != null);
		});
	}

	private String progress() {
		Object items = call(status(), "items");
		if (items == null) {
			return "no round";
		}
		return "%s of %s done, %s failed: %s".formatted(call(items, "done"), call(items, "total"),
				call(items, "failed"),
				list(items, "failures").stream()
					.map((failure) -> call(failure, "item") + " " + call(failure, "error"))
					.toList());
	}

	private Object status() {
		return Internals.status(this.context, JOB);
	}

}
