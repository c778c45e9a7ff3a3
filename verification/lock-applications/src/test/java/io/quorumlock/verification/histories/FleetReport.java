package io.quorumlock.verification.histories;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.verification.histories.Event.Kind;

/**
 * Counts what the instances of a fleet have reported.
 *
 * @param events the events, in any order
 * @param notices the lines of the logs that deserve attention
 * @param phases what was done to the fleet, in order and without gaps
 * @param jobSeconds the time between two scheduled times of the job
 */
record FleetReport(List<Event> events, List<Notice> notices, List<Phase> phases, int jobSeconds) {

	static final String REPEATED_RUN = "The job ran twice";

	/** The default of {@code lock.wait-time}. */
	private static final Duration WAIT_TIME = Duration.ofSeconds(5);

	/**
	 * Returns a sentence for each double run and each token that did not rise.
	 * @param storeForgets whether a crash loses the saved runs, after which the manual
	 * allows a job to run once more
	 */
	List<String> doubleRuns(boolean storeForgets) {
		List<String> found = new ArrayList<>(Safety.violations(this.events));
		Map<Long, Event> latestRuns = new HashMap<>();
		for (Event run : runs().sorted(Comparator.comparingLong(Event::time)).toList()) {
			Event former = latestRuns.put(run.detail(), run);
			if (former != null && !(storeForgets && wasDownBetween(former.time(), run.time()))) {
				found.add("%s: %s and %s ran it for %s".formatted(REPEATED_RUN, former.instance(), run.instance(),
						Instant.ofEpochSecond(run.detail())));
			}
		}
		return found;
	}

	private boolean wasDownBetween(long from, long until) {
		return this.phases.stream()
			.anyMatch((phase) -> phase.stage() == Stage.OUTAGE && phase.from() < until && from < phase.until());
	}

	/** Counts the scheduled times without a run, between the first and the last run. */
	long missedRuns() {
		TreeSet<Long> times = runs().map(Event::detail).collect(Collectors.toCollection(TreeSet::new));
		return times.isEmpty() ? 0 : (times.last() - times.first()) / this.jobSeconds + 1 - times.size();
	}

	private Stream<Event> runs() {
		return this.events.stream().filter((event) -> event.kind() == Kind.RAN);
	}

	/**
	 * Returns what must not happen in a steady fleet or in a rolling update, however slow
	 * the machine is: a call that fails before its wait time is over, and a quarantine.
	 */
	List<String> disturbances() {
		List<String> found = new ArrayList<>();
		for (Phase phase : this.phases) {
			if (phase.stage() == Stage.STEADY || phase.stage() == Stage.UPDATE) {
				eventsOf(phase, Kind.FAILED).filter((call) -> call.time() - call.detail() < WAIT_TIME.toNanos())
					.forEach((call) -> found
						.add("A call failed early: '%s' of %s".formatted(call.lock(), call.instance())));
				noticesOf(phase).filter(Notice::isOfQuarantine)
					.forEach((notice) -> found.add("A quarantine began: " + notice.text()));
			}
		}
		return found;
	}

	/** Describes one phase in a line. */
	String describe(Phase phase) {
		return String.format(Locale.ROOT, "%-8s %4.0f s: %s", phase.stage(), (phase.until() - phase.from()) / 1e9,
				figures(List.of(phase)));
	}

	/** Describes the whole run, with one line for each stage and each kind of notice. */
	List<String> summary() {
		List<String> lines = new ArrayList<>();
		Map<Stage, List<Phase>> byStage = this.phases.stream()
			.collect(Collectors.groupingBy(Phase::stage, TreeMap::new, Collectors.toList()));
		byStage.forEach((stage, phases) -> {
			lines.add("%d times %s: %s".formatted(phases.size(), stage, figures(phases)));
			phases.stream()
				.flatMap(this::noticesOf)
				.collect(Collectors.groupingBy(Notice::pattern, TreeMap::new, Collectors.counting()))
				.forEach((pattern, count) -> lines.add("%8d %s".formatted(count, pattern)));
		});
		List<Phase> inService = this.phases.stream()
			.filter((phase) -> phase.stage() != Stage.START && phase.stage() != Stage.END)
			.toList();
		if (!inService.isEmpty()) {
			Phase whole = new Phase(Stage.STEADY, inService.get(0).from(), inService.get(inService.size() - 1).until());
			lines.add("Between the start and the end: " + figures(List.of(whole)));
		}
		List<String> doubleRuns = doubleRuns(false);
		lines.add("%d runs of the job, %d missed runs, %d double runs".formatted(runs().count(), missedRuns(),
				doubleRuns.size()));
		lines.addAll(doubleRuns);
		return lines;
	}

	private String figures(List<Phase> phases) {
		List<Service> services = phases.stream()
			.map((phase) -> Service.of(this.events, phase.from(), phase.until(), Duration.ZERO, (time) -> true))
			.toList();
		// Roles and the job do not know when they were asked for
		long[] waits = phases.stream()
			.flatMap((phase) -> eventsOf(phase, Kind.GRANTED))
			.filter((grant) -> grant.detail() != Long.MIN_VALUE)
			.mapToLong((grant) -> grant.time() - grant.detail())
			.sorted()
			.toArray();
		return String.format(Locale.ROOT,
				"%d granted calls (longest wait %.1f s), %d failed calls, %d lost leases, %.1f s without a lock, "
						+ "%.1f s without a leader, %d warnings",
				waits.length, (waits.length > 0) ? waits[waits.length - 1] / 1e9 : 0,
				services.stream().mapToLong(Service::failedCalls).sum(),
				services.stream().mapToLong(Service::lostLeases).sum(),
				longest(services.stream().map(Service::withoutLock)),
				longest(services.stream().map(Service::withoutLeader)),
				phases.stream().flatMap(this::noticesOf).filter(Notice::isWarning).count());
	}

	private static double longest(Stream<Duration> times) {
		return times.mapToLong(Duration::toMillis).max().orElse(0) / 1e3;
	}

	private Stream<Event> eventsOf(Phase phase, Kind kind) {
		return this.events.stream().filter((event) -> event.kind() == kind && phase.contains(event.time()));
	}

	private Stream<Notice> noticesOf(Phase phase) {
		return this.notices.stream().filter((notice) -> phase.contains(notice.time()));
	}

	enum Stage {

		/** The instances start on a new store, until all of them are served. */
		START,

		/** Nothing is done to the fleet. */
		STEADY,

		/** A rolling update, until all new instances are served. */
		UPDATE,

		/** The store has crashed, and accepts no connections. */
		OUTAGE,

		/** The store is back, until all instances are served again. */
		RECOVERY,

		/** All instances shut down. */
		END

	}

	/**
	 * A stretch of a run, in the time of the events.
	 *
	 * @param stage what was done
	 * @param from its beginning
	 * @param until the beginning of the next phase
	 */
	record Phase(Stage stage, long from, long until) {

		boolean contains(long time) {
			return time >= this.from && time < this.until;
		}

	}

	/**
	 * A line of a log that warns, or that reports a quarantine or a failed call.
	 *
	 * @param time when it was read
	 * @param level its level
	 * @param logger the name of its logger, which may be shortened
	 * @param text its message
	 */
	record Notice(long time, String level, String logger, String text) {

		private static final Pattern LINE = Pattern.compile("\\S+ +(INFO|WARN|ERROR) .*?\\] +(\\S+) +: (.*)");

		private static final int PATTERN_LENGTH = 200;

		static Optional<Notice> of(long time, String line) {
			return Optional.of(LINE.matcher(line))
				.filter(Matcher::matches)
				.map((parts) -> new Notice(time, parts.group(1), parts.group(2), parts.group(3)))
				.filter((notice) -> !notice.level().equals("INFO") || notice.isOfQuarantine());
		}

		/** Failed calls are counted by their events, and not as warnings. */
		boolean isWarning() {
			return !this.level.equals("INFO") && !this.logger.startsWith("com.example.");
		}

		boolean isOfQuarantine() {
			return this.text.contains("is quarantined");
		}

		/** Returns the beginning of the line, without what differs between instances. */
		String pattern() {
			String pattern = this.level + " " + this.logger.substring(this.logger.lastIndexOf('.') + 1) + ": "
					+ this.text.replaceAll("@\\p{XDigit}+|\\d+(\\.\\d+)*", "#");
			return pattern.substring(0, Math.min(pattern.length(), PATTERN_LENGTH));
		}

	}

}
