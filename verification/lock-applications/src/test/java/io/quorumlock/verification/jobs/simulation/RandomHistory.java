package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import io.quorumlock.LeaseLostException;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.spring.schedule.stored.JobStatus;

/**
 * Minutes in the life of up to three jobs on several instances, with the faults that a
 * seed chooses. A calm period follows, in which the jobs have to recover.
 */
final class RandomHistory implements AutoCloseable {

	static final Duration LEASE_TIME = Duration.ofSeconds(9);

	private static final Duration STORM = Duration.ofMinutes(7);

	private static final Duration CALM = Duration.ofMinutes(3);

	private static final Duration SIGHTING_INTERVAL = Duration.ofSeconds(4);

	private final Deployment deployment;

	private final Chronicle chronicle;

	private final SplittableRandom random;

	private final List<JobKind> jobs;

	private final Nemesis nemesis;

	private final Map<JobKind, String> lastSeen = new EnumMap<>(JobKind.class);

	private final List<Execution> running = new ArrayList<>();

	private boolean calm;

	RandomHistory(Story story) {
		this.deployment = new Deployment(story.seed(), story.nodes());
		this.random = this.deployment.random().split();
		this.jobs = story.jobs();
		this.chronicle = new Chronicle(story.skew());
		this.nemesis = new Nemesis(this.deployment, this.chronicle, this.jobs, story.faults(), story.nodes());
	}

	/** Runs the history, and throws a {@link Violation} if it breaks a rule. */
	void run() {
		double failing = this.random.nextBoolean() ? 0.08 : 0.01;
		double slow = this.random.nextBoolean() ? 0.04 : 0;
		this.deployment.setLargestSkew(this.chronicle.skew);
		this.deployment.failsIf((execution) -> !this.calm && this.random.nextDouble() < failing);
		this.deployment.takes((execution) -> Duration.ofMillis((!this.calm && this.random.nextDouble() < slow)
				? this.random.nextLong(5_000, 45_000) : this.random.nextLong(1, 1_500)));
		this.deployment.observe((execution) -> {
			requireExclusion(execution);
			this.nemesis.workBegins();
		});
		this.nemesis.begin();
		this.deployment.after(SIGHTING_INTERVAL, this::poll);
		this.deployment.runFor(STORM);
		this.calm = true;
		this.nemesis.end();
		this.deployment.runFor(CALM);
		this.jobs.forEach(this::check);
		requireNoUnexpectedErrors();
	}

	private void requireExclusion(Execution next) {
		boolean isCall = this.jobs.stream().anyMatch((job) -> job.isCallWithItems(next));
		String lock = next.what().replace(":index", "");
		this.running.removeIf((other) -> other.end() != null);
		for (Execution other : this.running) {
			boolean isSameMethod = other.instance() == next.instance()
					&& this.jobs.stream().anyMatch((job) -> job.isCallWithItems(next) && job.isCallWithItems(other));
			Violation.unless(!isSameMethod, next.startedAt(), "Overlap: %s begins during %s", next, other);
			// jobs.adoc#items: "every instance calls" the method of a job with items
			if (!isCall && other.what().replace(":index", "").equals(lock)) {
				// guarantees.adoc#guarantees: "Lease.isHeld() returns true for at most
				// one
				// lease". A stall can come between the last check and the work
				Violation.unless(!other.lease().isHeld() || !next.lease().isHeld(), next.startedAt(),
						"Overlap: %s begins during %s", next, other);
			}
		}
		this.running.add(next);
	}

	/** Does what an operator does who keeps an eye on the console. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void poll() {
		Instant askedAt = this.deployment.now();
		this.nemesis.anyServing().ifPresent((instance) -> instance.process().start("console", () -> {
			for (JobKind job : this.jobs) {
				if (!this.chronicle.latestVersion(instance).has(job)) {
					continue;
				}
				JobStatus status = instance.bean(JobCoordinator.class).readStatus(job.job()).join();
				this.chronicle.sightings
					.add(new Chronicle.Sighting(job, instance, askedAt, this.deployment.now(), status));
				String text = describe(status);
				if (!text.equals(this.lastSeen.put(job, text))) {
					this.deployment.note("      " + instance + " shows " + job.job() + " as " + text);
				}
			}
		}));
		this.deployment.after(SIGHTING_INTERVAL, this::poll);
	}

	private static String describe(JobStatus status) {
		return status.state() + " "
				+ status.runs()
					.stream()
					.limit(3)
					.map((run) -> Deployment.time(run.dueAt()) + " " + run.outcome() + " " + run.instance())
					.toList();
	}

	private void check(JobKind job) {
		// jobs.adoc#items: "The library also calls the method outside of the schedule"
		List<Execution> work = this.deployment.executions()
			.stream()
			.filter((each) -> job.owns(each) && (each.isPartOfRun() || !job.isCallWithItems(each)))
			.toList();
		new MemoryRules(job, work, this.chronicle).check();
		new ExecutionRules(job, work, this.chronicle).check();
		new HistoryRules(job, work, this.chronicle, this.deployment.now()).check();
		new PauseRules(job, work, this.chronicle).check();
	}

	/** Accepts the errors that the history itself has caused. */
	private void requireNoUnexpectedErrors() {
		for (Instance instance : this.deployment.instances()) {
			for (Throwable error : instance.errors()) {
				boolean expected = Stream.iterate(error, Objects::nonNull, Throwable::getCause)
					.anyMatch((cause) -> cause instanceof Work.Failure || cause instanceof LeaseLostException
							|| cause instanceof SimulatedProcess.Killed || cause instanceof InterruptedException);
				if (!expected) {
					throw new AssertionError("Error: the scheduler of " + instance + " got " + error, error);
				}
			}
		}
	}

	Deployment deployment() {
		return this.deployment;
	}

	@Override
	public void close() {
		this.deployment.close();
	}

}
