package io.quorumlock.verification.jobs.chaos;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import static org.assertj.core.api.Assertions.assertThat;

/** Judges due times, items, permits and pauses. */
final class PeriodFigures {

	private final Map<String, List<Period>> periods;

	private final List<Fault> faults;

	private final List<String> errors = new ArrayList<>();

	private final Map<String, Long> counts = new TreeMap<>();

	PeriodFigures(Records records) {
		this.periods = records.periods().stream().collect(Collectors.groupingBy(Period::work));
		this.faults = records.faults();
		assertThat(this.periods).hasSize(Pod.ITEMS.size() + 3);
		this.periods.remove(Period.PAUSE).forEach(this::judgePause);
		this.counts.put("most permits at a time", mostAtATime(this.periods.remove(Period.PERMIT), Pod.PERMITS));
		this.periods.values().forEach(this::judgeDueTimes);
	}

	private void judgePause(Period pause) {
		this.counts.merge("pauses", 1L, Long::sum);
		this.periods.get(Period.PAUSABLE)
			.stream()
			.filter((run) -> run.last() > pause.first() && run.begunAt() < pause.last())
			.forEach((run) -> this.errors.add(run + " in " + pause));
	}

	private long mostAtATime(List<Period> runs, int allowed) {
		long most = runs.stream()
			.mapToLong((run) -> runs.stream()
				.filter((other) -> other.begunAt() <= run.begunAt() && run.begunAt() < other.heldUntil())
				.count())
			.max()
			.orElse(0);
		if (most > allowed) {
			this.errors.add(most + " at a time of " + runs.get(0).work());
		}
		return most;
	}

	/**
	 * Each second belongs to one run, and to more only if faults kept those from being
	 * saved. Until one is saved, nobody can know what was missed.
	 */
	private void judgeDueTimes(List<Period> runs) {
		mostAtATime(runs, 1);
		long firstSaved = runs.stream().filter((run) -> !wasHit(run)).mapToLong(Period::last).min().orElseThrow();
		long last = runs.stream().mapToLong(Period::last).max().orElseThrow();
		LongStream.rangeClosed(firstSaved / 1000, last / 1000).map((second) -> second * 1000).forEach((due) -> {
			List<Period> covering = runs.stream().filter((run) -> run.first() <= due && due <= run.last()).toList();
			this.counts.merge("due times in " + covering.size() + " runs", 1L, Long::sum);
			if (covering.isEmpty() || covering.stream().filter((run) -> !wasHit(run)).count() > 1) {
				this.errors.add(runs.get(0).work() + " at " + due + ": " + covering);
			}
		});
	}

	private boolean wasHit(Period run) {
		return this.faults.stream().anyMatch((fault) -> fault.mayHaveHit(run.pod(), run.begunAt(), run.endedAt()));
	}

	List<String> errors() {
		return this.errors;
	}

	@Override
	public String toString() {
		return this.counts + ", " + this.errors.size() + " errors";
	}

}
