package io.quorumlock.verification.jobs.chaos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Nemesis;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pods start, stop, die and stand still, and nodes restart, while scheduled methods run:
 * each tick has one run. With {@code -Dpostgres}, the locks are in a database.
 */
@RealTime
@OpenEnded
class ScheduledChaosTests {

	private static final Path LOGS = Path.of("target", "scheduled");

	private static final int PODS = 3;

	/** A tick may have several runs if there is a reason, but only one in so many. */
	private static final int TICKS_FOR_A_REPEATED_ONE = 1000;

	private final Nemesis nemesis = new Nemesis(Duration.ofSeconds(30));

	private final Records records = new Records();

	private final RedisQuorum quorum = RedisQuorum.start(3, "--appendonly", "yes");

	private final @Nullable PostgresServer database = (System.getProperty("postgres") != null) ? PostgresServer.start()
			: null;

	private final List<PodSeat> pods = new ArrayList<>();

	@AfterEach
	void close() {
		this.pods.forEach(PodSeat::close);
		this.quorum.close();
		if (this.database != null) {
			this.database.close();
		}
	}

	@Test
	void eachTickHasOneRun() throws Exception {
		System.out.println("Scheduled methods with " + this.nemesis);
		startPods();
		// Until a run has been saved, nobody can know which ticks were missed
		awaitRunsDueAfter(0);
		long from = System.currentTimeMillis();
		suffer();
		long until = System.currentTimeMillis();
		awaitRunsDueAfter(until);
		Await.until("each kind of work has been reported",
				() -> this.records.periods().stream().map(Period::work).distinct().count() == Pod.ITEMS.size() + 3);
		this.records.write(LOGS.resolve("records.txt"));
		List<JobFigures> figures = Arrays.stream(Job.values())
			.map((job) -> new JobFigures(job, this.records, from, until))
			.toList();
		System.out
			.println(this.records.faults().stream().collect(Collectors.groupingBy(Fault::kind, Collectors.counting())));
		figures.forEach(System.out::println);
		List<String> repeated = figures.stream().flatMap((each) -> each.repeated().stream()).toList();
		repeated.forEach(System.out::println);
		PeriodFigures periods = new PeriodFigures(this.records);
		System.out.println(periods);
		assertThat(periods.errors()).as("errors with seed %d", this.nemesis.seed()).isEmpty();
		assertThat(figures).flatMap(JobFigures::errors).as("errors with seed %d", this.nemesis.seed()).isEmpty();
		int ticks = figures.stream().mapToInt(JobFigures::ticks).sum();
		assertThat(repeated).as("ticks with several runs")
			.hasSizeLessThanOrEqualTo(Math.max(1, ticks / TICKS_FOR_A_REPEATED_ONE));
	}

	private void awaitRunsDueAfter(long time) {
		for (Job job : Job.values()) {
			Await.until(job + " has run",
					() -> this.records.runs(job).stream().anyMatch((run) -> run.hasEnded() && run.dueAt() > time));
		}
	}

	private void startPods() throws IOException {
		Files.createDirectories(LOGS);
		Semaphore mayFail = new Semaphore(PODS - 1);
		for (int i = 0; i < PODS; i++) {
			this.pods.add(new PodSeat("pod-" + i, (this.database != null) ? this.database.url() : this.quorum.nodes(),
					LOGS, this.nemesis.dice(), mayFail, this.records));
		}
		this.pods.forEach(PodSeat::awaitReady);
	}

	private void suffer() throws Exception {
		List<Callable<Void>> lives = new ArrayList<>(this.pods);
		if (this.database == null) {
			lives.add(new NodeRestarts(this.quorum, this.nemesis.dice(), this.records));
		}
		this.nemesis.strike(lives);
	}

}
