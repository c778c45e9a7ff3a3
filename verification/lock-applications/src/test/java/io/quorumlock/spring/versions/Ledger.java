package io.quorumlock.spring.versions;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.quorumlock.testkit.junit.RealTime;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The number that instances of {@link CounterApplication} add to, and what they report.
 */
@RealTime
final class Ledger {

	private static final int TIMES = 20;

	private final Queue<String> reports = new ConcurrentLinkedQueue<>();

	private final Path number;

	private int added;

	Ledger(Path folder) throws IOException {
		this.number = folder.resolve("number");
		reset();
	}

	CounterInstance present() {
		return CounterInstance.present(this.number, this::isReport);
	}

	CounterInstance released(String version) throws IOException, InterruptedException {
		return CounterInstance.released(version, this.number, this::isReport);
	}

	private boolean isReport(String line) {
		return (Hold.isReport(line) || line.equals(CounterApplication.Job.RUN)) && this.reports.add(line);
	}

	void reset() throws IOException {
		this.reports.clear();
		this.added = 0;
		Files.write(this.number, new byte[Long.BYTES]);
	}

	void add(CounterInstance... instances) {
		addWhile(() -> {
		}, instances);
	}

	void addWhile(Runnable meanwhile, CounterInstance... instances) {
		Arrays.stream(instances).forEach((instance) -> instance.begin("add " + TIMES));
		meanwhile.run();
		Arrays.stream(instances).forEach(CounterInstance::awaitDone);
		this.added += instances.length * TIMES;
	}

	/**
	 * No addition is lost, nobody has held or led beside another, and the hourly job has
	 * run once.
	 */
	void check(String name) throws IOException {
		List<Hold> locks = holds(CounterApplication.LOCK);
		List<Hold> terms = holds(CounterApplication.ROLE);
		long sum = ByteBuffer.wrap(Files.readAllBytes(this.number)).getLong();
		System.out.printf("%s: %d of %d additions, %d overlaps, %d terms%n", name, sum, this.added,
				Hold.faults(locks).size(), terms.size());
		assertThat(Hold.faults(locks)).isEmpty();
		assertThat(sum).isEqualTo(this.added).isEqualTo(locks.size());
		assertThat(Hold.faults(terms)).isEmpty();
		assertThat(terms).isNotEmpty();
		assertThat(this.reports).containsOnlyOnce(CounterApplication.Job.RUN);
	}

	private List<Hold> holds(String name) {
		return this.reports.stream()
			.filter(Hold::isReport)
			.map(Hold::parse)
			.filter((hold) -> hold.name().equals(name))
			.toList();
	}

}
