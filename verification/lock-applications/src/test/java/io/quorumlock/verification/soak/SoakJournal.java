package io.quorumlock.verification.soak;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;

import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.soak.Observation.Kind;

/**
 * The record of one run. It sorts the observations of the instances for the
 * {@link SoakChecker}, and prints each violation with the faults that came before it.
 */
@RealTime
final class SoakJournal implements AutoCloseable {

	/** How many violations of each kind are printed. The file has all of them. */
	private static final int PRINTED = 20;

	private final long start = System.nanoTime();

	private final Queue<Observation> unchecked = new PriorityQueue<>(Comparator.comparingLong(Observation::time));

	/** For each instance, the time of its latest observation. */
	private final Map<String, Long> reportedUntil = new HashMap<>();

	private final NavigableMap<Long, String> steps = new TreeMap<>(Map.of(Long.MIN_VALUE, "the start"));

	private final Map<Kind, Integer> observed = new EnumMap<>(Kind.class);

	private final Map<Violation.Kind, Integer> violated = new EnumMap<>(Violation.Kind.class);

	private final List<String> examples = new ArrayList<>();

	private final SoakChecker checker = new SoakChecker(this::report);

	private final String name;

	private final Path folder;

	private final PrintStream log;

	private final PrintStream observations;

	private int terms;

	SoakJournal(String name, Path folder) throws IOException {
		this.name = name;
		this.folder = Files.createDirectories(folder);
		this.log = new PrintStream(folder.resolve("soak.log").toFile(), StandardCharsets.UTF_8);
		this.observations = new PrintStream(
				new BufferedOutputStream(Files.newOutputStream(folder.resolve("observations.txt"))), false,
				StandardCharsets.UTF_8);
	}

	Path folder() {
		return this.folder;
	}

	/** Returns a time of the monotonic clock as seconds since the start of the run. */
	String format(long time) {
		return String.format(Locale.ROOT, "%.3f s", Duration.ofNanos(time - this.start).toMillis() / 1000.0);
	}

	/** Lets the checks wait for the observations of an instance. */
	synchronized void expect(String instance) {
		this.reportedUntil.put(instance, Long.MIN_VALUE);
	}

	synchronized void expectWork(String lock) {
		this.checker.expectWork(lock, System.nanoTime());
	}

	/** Takes a line of an instance, and checks all that no instance can precede. */
	synchronized void add(String line) {
		Observation seen = Observation.parse(line);
		this.unchecked.add(seen);
		this.reportedUntil.put(seen.instance(), seen.time());
		long complete = Collections.min(this.reportedUntil.values());
		while (!this.unchecked.isEmpty() && this.unchecked.element().time() <= complete) {
			check(this.unchecked.remove());
		}
	}

	private void check(Observation seen) {
		if (seen.kind() != Kind.ALIVE) {
			this.observations.println(format(seen.time()) + " " + seen.toLine());
		}
		if (!seen.lock().startsWith(SoakCallers.ARCHIVE)) {
			this.observed.merge(seen.kind(), 1, Integer::sum);
		}
		if (seen.kind() == Kind.GRANTED && seen.lock().equals(Observation.ROLE)) {
			this.terms++;
		}
		this.checker.check(seen);
	}

	/** Returns whether all observations up to a time have been checked. */
	synchronized boolean hasChecked(long time) {
		return Collections.min(this.reportedUntil.values()) >= time;
	}

	/** Ends the checks, once all calls have ended and have been checked. */
	synchronized void finish() {
		this.checker.finish();
	}

	/** Notes what the test does now, which later violations will name. */
	synchronized void step(String description) {
		long now = System.nanoTime();
		this.steps.put(now, description);
		this.log.println(format(now) + " " + description);
	}

	synchronized void report(Violation violation) {
		List<String> latest = this.steps.headMap(violation.time(), true)
			.descendingMap()
			.entrySet()
			.stream()
			.limit(3)
			.map((step) -> (step.getKey() == Long.MIN_VALUE) ? step.getValue()
					: format(step.getKey()) + " " + step.getValue())
			.toList();
		String line = "VIOLATION %s at %s %s %s [after %s]".formatted(this.name, format(violation.time()),
				violation.kind(), violation.description(), String.join("; ", latest));
		this.log.println(line);
		int count = this.violated.merge(violation.kind(), 1, Integer::sum);
		if (count <= PRINTED) {
			System.out.println(line);
		}
		if (count == 1) {
			this.examples.add(line);
		}
	}

	/** Prints the result of the run. */
	synchronized void conclude(String summary) {
		System.out.println(summary);
		this.log.println(summary);
	}

	/** Returns how often something was seen, apart from the archive. */
	synchronized int count(Kind kind) {
		return Objects.requireNonNullElse(this.observed.get(kind), 0);
	}

	synchronized int terms() {
		return this.terms;
	}

	synchronized Map<Violation.Kind, Integer> violations() {
		return new EnumMap<>(this.violated);
	}

	/** Returns the first violation of each kind. */
	synchronized List<String> examples() {
		return List.copyOf(this.examples);
	}

	@Override
	public synchronized void close() {
		this.log.close();
		this.observations.close();
	}

}
