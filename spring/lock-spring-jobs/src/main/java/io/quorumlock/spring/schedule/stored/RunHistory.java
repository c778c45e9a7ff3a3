package io.quorumlock.spring.schedule.stored;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.node.LineCodec;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.StoredFormat;
import org.jspecify.annotations.Nullable;

/**
 * The last runs of a job, the latest first. The history is saved with the job's lock,
 * with one line for each run. A run that catches up missed times has a second line, which
 * version 0.3 ignores.
 *
 * @param isOfNewerVersion whether a newer version has saved the history in an unknown
 * format, so that this version must not overwrite it
 */
public record RunHistory(List<HistoryEntry> runs, boolean isOfNewerVersion) {

	public static final int LENGTH = 20;

	public static final RunHistory EMPTY = new RunHistory(List.of(), false);

	private static final int FORMAT = 1;

	private static final String MISSED_SINCE = "since";

	/**
	 * How long an instance may need to report the end of a round whose last item another
	 * instance has run. It looks at such an item once a second.
	 */
	private static final Duration TIME_TO_REPORT = Duration.ofSeconds(3);

	public static String key(String job) {
		return SavedValue.RUNS + job;
	}

	public static RunHistory of(Optional<Checkpoint.Saved> saved) {
		return read(saved.map(Checkpoint.Saved::text).orElse(""));
	}

	public static RunHistory read(String text) {
		if (StoredFormat.newerThan(FORMAT, text).isPresent()) {
			return new RunHistory(List.of(), true);
		}
		List<HistoryEntry> runs = new ArrayList<>();
		text.lines().forEach((line) -> {
			HistoryEntry run = HistoryEntry.read(line);
			Instant since = LineCodec.read(line,
					(fields) -> fields.next().equals(MISSED_SINCE) ? Instant.ofEpochMilli(fields.number()) : null);
			if (run != null) {
				runs.add(run);
			}
			else if (since != null && !runs.isEmpty()) {
				runs.add(runs.remove(runs.size() - 1).standingFor(since));
			}
		});
		return EMPTY.with(runs.stream());
	}

	public String text() {
		return this.runs.stream()
			.flatMap((run) -> Stream.concat(Stream.of(run.text()),
					Stream.ofNullable(run.missedSince())
						.map((since) -> LineCodec.join(MISSED_SINCE, since.toEpochMilli()))))
			.collect(Collectors.joining("\n"));
	}

	/** Returns whether the history has all runs that have begun since a time. */
	public boolean reachesBackTo(Instant time) {
		return this.runs.size() < LENGTH || !this.runs.get(this.runs.size() - 1).startedAt().isAfter(time);
	}

	public RunHistory add(HistoryEntry latest) {
		return with(Stream.concat(Stream.of(latest), this.runs.stream()));
	}

	/** Adds a round at the place of its start, unless the history has it. */
	RunHistory including(HistoryEntry round) {
		if (find(round).isPresent()) {
			return this;
		}
		List<HistoryEntry> all = new ArrayList<>(this.runs);
		all.add((int) all.stream().takeWhile((run) -> !run.startedAt().isBefore(round.startedAt())).count(), round);
		return with(all.stream());
	}

	/**
	 * Ends all runs that are marked as running.
	 * @param at the time of their end, or {@code null} if it is not known
	 */
	public RunHistory end(@Nullable Instant at, HistoryEntry.Outcome outcome, @Nullable String error) {
		return change((run) -> run.outcome() == HistoryEntry.Outcome.RUNNING, (run) -> run.ended(at, outcome, error));
	}

	/**
	 * Returns a history of rounds as it is shown. A round is stored as cut short as soon
	 * as a later round has ended. The same item often ends both, so the earlier round
	 * counts as running until its instance has had time to report.
	 */
	public RunHistory awaitingOvertakenRounds(Instant now) {
		return change((round) -> round.outcome() == HistoryEntry.Outcome.CUT_SHORT && wasJustOvertaken(round, now),
				(round) -> round.ended(null, HistoryEntry.Outcome.RUNNING, null));
	}

	private boolean wasJustOvertaken(HistoryEntry round, Instant now) {
		return this.runs.stream()
			.filter((later) -> later.startedAt().isAfter(round.startedAt()) && later.duration() != null)
			.map(RunHistory::lastNewsOf)
			.min(Instant::compareTo)
			.filter((overtakenAt) -> Duration.between(overtakenAt, now).abs().compareTo(TIME_TO_REPORT) < 0)
			.isPresent();
	}

	RunHistory change(Predicate<HistoryEntry> which, UnaryOperator<HistoryEntry> how) {
		return with(this.runs.stream().map((run) -> which.test(run) ? how.apply(run) : run));
	}

	public Optional<HistoryEntry> find(HistoryEntry same) {
		return this.runs.stream().filter(same::isSameRun).findFirst();
	}

	/** Returns when the latest successful run has ended. */
	Optional<Instant> succeededAt() {
		return this.runs.stream()
			.filter((run) -> run.outcome() == HistoryEntry.Outcome.SUCCEEDED)
			.map(RunHistory::lastNewsOf)
			.max(Instant::compareTo);
	}

	/** Returns the latest time at which a run has begun or ended. */
	public Instant changedAt() {
		return this.runs.stream().map(RunHistory::lastNewsOf).max(Instant::compareTo).orElse(Instant.EPOCH);
	}

	private static Instant lastNewsOf(HistoryEntry run) {
		return run.startedAt().plus(Objects.requireNonNullElse(run.duration(), Duration.ZERO));
	}

	public boolean isRunning() {
		return !this.runs.isEmpty() && this.runs.get(0).outcome() == HistoryEntry.Outcome.RUNNING;
	}

	private RunHistory with(Stream<HistoryEntry> others) {
		return new RunHistory(others.limit(LENGTH).toList(), this.isOfNewerVersion);
	}

}
