package io.quorumlock.spring.schedule.stored;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.node.SavedValue;
import org.jspecify.annotations.Nullable;

/**
 * The stored progress of a job's latest round. Each instance merges its own progress into
 * it every few seconds. It is saved as lines whose fields are separated by tabs.
 *
 * @param startedAt when the round began, which identifies the round
 */
public record RoundProgress(Instant startedAt, Instant dueAt, Counts counts, List<ItemProgress.Failure> failures,
		List<Worker> workers) {

	/**
	 * The key of the progress. It has the form of a history's key, with a name that no
	 * job can have.
	 */
	public static final String KEY = SavedValue.RUNS + "@items";

	public static final int MAX_FAILURES = 10;

	/** An instance that has not reported for this long has probably died. */
	private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(15);

	private static final int MAX_ITEM_BYTES = 120;

	/** Returns the progress, or {@code null} if the value has another format. */
	public static @Nullable RoundProgress read(String text) {
		try {
			List<String[]> lines = text.lines().map((line) -> line.split("\t", -1)).toList();
			long[] head = Stream.of(lines.get(0)).mapToLong(Long::parseLong).toArray();
			return new RoundProgress(Instant.ofEpochMilli(head[0]), Instant.ofEpochMilli(head[1]),
					new Counts((int) head[2], (int) head[3], (int) head[4], (int) head[5], (int) head[6]),
					lines.stream()
						.filter((line) -> line[0].equals("failed"))
						.map((line) -> new ItemProgress.Failure(line[1], HistoryEntry.errorLine(line[2])))
						.toList(),
					lines.stream().filter((line) -> line[0].equals("running")).map(Worker::read).toList());
		}
		catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
			return null;
		}
	}

	/**
	 * Merges the report of an instance into the saved progress.
	 * @param worker what the instance is running, or {@code null} if it is idle
	 */
	public static RoundProgress with(@Nullable RoundProgress saved, RoundReport report, String instance,
			@Nullable Worker worker, Instant now) {
		HistoryEntry round = report.entry();
		String own = HistoryEntry.firstLine(instance, HistoryEntry.MAX_INSTANCE_BYTES);
		List<Worker> workers = Stream
			.concat(Stream.ofNullable(saved)
				.flatMap((progress) -> progress.workers.stream())
				.filter((other) -> !other.oldest().instance().equals(own) && other.isAlive(now)),
					Stream.ofNullable(worker))
			.sorted(Comparator.comparing((each) -> each.oldest().since()))
			.toList();
		if (saved != null && saved.startedAt.isAfter(round.startedAt())
				&& saved.startedAt.isBefore(now.plus(SavedRun.LARGEST_SKEW))) {
			return new RoundProgress(saved.startedAt, saved.dueAt, saved.counts, saved.failures, workers);
		}
		RoundProgress same = (saved != null && saved.startedAt.equals(round.startedAt())) ? saved : null;
		Stream<ItemProgress.Failure> added = report.failures()
			.stream()
			.map((failure) -> new ItemProgress.Failure(HistoryEntry.firstLine(failure.item(), MAX_ITEM_BYTES),
					HistoryEntry.errorLine(failure.error())));
		return new RoundProgress(round.startedAt(), round.dueAt(),
				(same != null) ? same.counts.with(report.counts()) : report.counts(),
				Stream.concat((same != null) ? same.failures.stream() : Stream.empty(), added)
					.distinct()
					.limit(MAX_FAILURES)
					.toList(),
				workers);
	}

	/**
	 * Returns the value to save. If it would be too long, it leaves out the instances
	 * whose items have begun last.
	 */
	public String text() {
		List<String> lines = new ArrayList<>();
		lines.add(line(this.startedAt.toEpochMilli(), this.dueAt.toEpochMilli(), this.counts.total(),
				this.counts.seenDone(), this.counts.seenFailed(), this.counts.done(), this.counts.failed()));
		this.failures.forEach((failure) -> lines.add(line("failed", failure.item(), failure.error())));
		this.workers.forEach((worker) -> lines.add(worker.text()));
		int room = SavedValue.MAX_RUNS_BYTES;
		StringJoiner text = new StringJoiner("\n");
		for (String line : lines) {
			room -= line.getBytes(StandardCharsets.UTF_8).length + 1;
			if (room >= 0) {
				text.add(line);
			}
		}
		return text.toString();
	}

	private static String line(Object... fields) {
		return Stream.of(fields).map(Object::toString).collect(Collectors.joining("\t"));
	}

	public ItemProgress summary(Instant now) {
		List<Worker> alive = this.workers.stream().filter((worker) -> worker.isAlive(now)).toList();
		int total = this.counts.total();
		int failed = Math.min(total, Math.max(this.counts.failed(), this.counts.seenFailed()));
		return new ItemProgress(this.dueAt, total,
				Math.min(total - failed, Math.max(this.counts.done(), this.counts.seenDone())),
				alive.stream().mapToInt(Worker::running).sum(), failed, this.failures,
				alive.stream().map(Worker::oldest).findFirst().orElse(null));
	}

	/**
	 * The numbers of items in a round. They are counted in two ways, and the greater
	 * count is shown, because either may be too low. An instance may not have looked at
	 * all items yet, or it may have died before it reported the items that it ran.
	 *
	 * @param seenDone the greatest number of successful items that one instance has seen
	 * @param done the sum of the successful items that each instance has run itself
	 */
	public record Counts(int total, int seenDone, int seenFailed, int done, int failed) {

		Counts with(Counts added) {
			return new Counts(Math.max(this.total, added.total), Math.max(this.seenDone, added.seenDone),
					Math.max(this.seenFailed, added.seenFailed), this.done + added.done, this.failed + added.failed);
		}

	}

	/** An instance that is running items. */
	public record Worker(int running, ItemProgress.Running oldest, Instant reportedAt) {

		public Worker {
			oldest = new ItemProgress.Running(HistoryEntry.firstLine(oldest.item(), MAX_ITEM_BYTES),
					HistoryEntry.firstLine(oldest.instance(), HistoryEntry.MAX_INSTANCE_BYTES),
					oldest.since().truncatedTo(ChronoUnit.MILLIS));
			reportedAt = reportedAt.truncatedTo(ChronoUnit.MILLIS);
		}

		static Worker read(String[] line) {
			return new Worker(Integer.parseInt(line[1]),
					new ItemProgress.Running(line[2], line[3], Instant.ofEpochMilli(Long.parseLong(line[4]))),
					Instant.ofEpochMilli(Long.parseLong(line[5])));
		}

		boolean isAlive(Instant now) {
			return this.reportedAt.plus(REPORT_TIMEOUT).isAfter(now);
		}

		String text() {
			return line("running", this.running, this.oldest.item(), this.oldest.instance(),
					this.oldest.since().toEpochMilli(), this.reportedAt.toEpochMilli());
		}

	}

}
