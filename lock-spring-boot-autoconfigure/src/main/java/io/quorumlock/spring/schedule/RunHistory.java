package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.node.SavedText;
import io.quorumlock.node.StoredFormat;
import org.jspecify.annotations.Nullable;

/**
 * The last runs of a job, the latest first. They are saved with its lock, a line for
 * each, unless a newer version has saved them.
 */
record RunHistory(List<PastRun> runs, boolean isOfNewerVersion) {

	static final int LENGTH = 20;

	static final RunHistory EMPTY = new RunHistory(List.of(), false);

	private static final int FORMAT = 1;

	static String key(ScheduledJob job) {
		return SavedText.RUNS + job.name();
	}

	static RunHistory of(Optional<Checkpoint.Saved> saved) {
		String text = saved.map(Checkpoint.Saved::text).orElse("");
		return StoredFormat.newerThan(FORMAT, text).isPresent() ? new RunHistory(List.of(), true)
				: EMPTY.with(text.lines().map(PastRun::read).filter(Objects::nonNull));
	}

	String text() {
		return this.runs.stream().map(PastRun::text).collect(Collectors.joining("\n"));
	}

	RunHistory begin(Run run) {
		return with(Stream.concat(
				Stream
					.of(new PastRun(run.dueAt(), run.startedAt(), run.instance(), null, PastRun.Outcome.RUNNING, null)),
				this.runs.stream()));
	}

	/** Ends all runs that are still said to be running, at a time if that is known. */
	RunHistory end(@Nullable Instant at, PastRun.Outcome outcome, @Nullable String error) {
		return change((run) -> run.outcome() == PastRun.Outcome.RUNNING, (run) -> run.ended(at, outcome, error));
	}

	RunHistory change(Predicate<PastRun> which, UnaryOperator<PastRun> how) {
		return with(this.runs.stream().map((run) -> which.test(run) ? how.apply(run) : run));
	}

	Optional<Instant> succeededAt() {
		return this.runs.stream()
			.filter((run) -> run.outcome() == PastRun.Outcome.SUCCEEDED)
			.map((run) -> run.startedAt().plus(Objects.requireNonNullElse(run.duration(), Duration.ZERO)))
			.findFirst();
	}

	boolean isRunning() {
		return !this.runs.isEmpty() && this.runs.get(0).outcome() == PastRun.Outcome.RUNNING;
	}

	private RunHistory with(Stream<PastRun> others) {
		return new RunHistory(others.limit(LENGTH).toList(), this.isOfNewerVersion);
	}

	/** Never completes exceptionally, as no run fails with it. */
	CompletionStage<Void> save(Lease lease, ScheduledJob job) {
		return this.isOfNewerVersion ? CompletableFuture.completedFuture(null)
				: lease.checkpoint(key(job)).saveAsync(text(), Run.RETENTION).handle((done, failure) -> null);
	}

}
