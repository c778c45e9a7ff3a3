package io.quorumlock.verification.jobs.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * All runs and faults. Thread-safe.
 */
final class Records {

	private final Map<String, JobRun> runs = new ConcurrentHashMap<>();

	private final Queue<Period> periods = new ConcurrentLinkedQueue<>();

	private final Queue<Fault> faults = new ConcurrentLinkedQueue<>();

	/**
	 * Adds a report of a run.
	 * @return {@code false} if the line is something else
	 */
	boolean addRun(String line) {
		if (line.startsWith(Period.PREFIX)) {
			return this.periods.add(Period.parse(line));
		}
		if (!JobRun.isReport(line)) {
			return false;
		}
		JobRun run = JobRun.parse(line);
		this.runs.put(run.id(), run);
		return true;
	}

	void addFault(Fault fault) {
		this.faults.add(fault);
	}

	/** The runs of a job, in the order of time. */
	List<JobRun> runs(Job job) {
		return this.runs.values()
			.stream()
			.filter((run) -> run.job() == job)
			.sorted(Comparator.comparingLong(JobRun::begunAt))
			.toList();
	}

	List<Period> periods() {
		return List.copyOf(this.periods);
	}

	List<Fault> faults() {
		return List.copyOf(this.faults);
	}

	/** Writes all of them to a file, in the order of time. */
	void write(Path file) throws IOException {
		Map<Long, String> lines = new TreeMap<>();
		this.runs.values().forEach((run) -> lines.merge(run.begunAt(), run.toString(), Records::both));
		this.periods.forEach((period) -> lines.merge(period.begunAt(), period.toString(), Records::both));
		this.faults.forEach((fault) -> lines.merge(fault.from(), fault.toString(), Records::both));
		Files.write(file, lines.values());
	}

	private static String both(String line, String other) {
		return line + System.lineSeparator() + other;
	}

}
