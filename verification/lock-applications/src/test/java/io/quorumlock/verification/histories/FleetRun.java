package io.quorumlock.verification.histories;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.histories.FleetReport.Phase;
import io.quorumlock.verification.histories.FleetReport.Stage;
import io.quorumlock.verification.histories.FleetStore.Connections;

/**
 * Takes a fleet through rolling updates and crashes of its store. The fleet begins on the
 * last release, and its first update brings the present version. A phase ends only when
 * the fleet is in order again, so the run fails if that does not happen.
 */
@RealTime
final class FleetRun {

	private static final String LAST_RELEASE = "1.0-rc3";

	private static final int JVMS = 4;

	/** The instances count each other for the roll call well within this time. */
	private static final Duration SHORTEST_REST = Duration.ofSeconds(20);

	/** The threads that the JDK and the JDBC driver keep for the whole JVM. */
	private static final Pattern SHARED_THREAD = Pattern
		.compile("Attach Listener|Cleaner-\\d+|CompletableFutureDelayScheduler|"
				+ "ForkJoinPool\\.commonPool-.*|PostgreSQL-JDBC-.*");

	private final List<Phase> phases = new ArrayList<>();

	private final Fleet fleet;

	private final FleetStore store;

	private final FleetMonitor monitor;

	private final Random random;

	private final Consumer<String> output;

	private long phaseBegin = System.nanoTime();

	FleetRun(Fleet fleet, FleetStore store, FleetMonitor monitor, Random random, Consumer<String> output) {
		this.fleet = fleet;
		this.store = store;
		this.monitor = monitor;
		this.random = random;
		this.output = output;
	}

	/** Plays one update and one crash, and repeats them until the time is over. */
	void play(int instances, Duration length) throws IOException, InterruptedException {
		this.fleet.deploy(LAST_RELEASE, JVMS);
		this.fleet.start(instances);
		this.fleet.awaitService();
		end(Stage.START);
		long finish = System.nanoTime() + length.toNanos();
		this.fleet.deploy(Run.PRESENT, JVMS);
		do {
			update();
			rest(nextRest(length, finish));
			end(Stage.STEADY);
			long restartedAt = crash();
			rest(nextRest(length, finish));
			this.fleet.awaitTurnsAfter(restartedAt);
			end(Stage.STEADY);
		}
		while (System.nanoTime() < finish);
		shutDown();
	}

	/** The rests grow with the run, so that an instance lives long enough to leak. */
	private static Duration nextRest(Duration length, long finish) {
		return Duration.ofNanos(Math.min(length.toNanos() / 8, finish - System.nanoTime()));
	}

	private void rest(Duration wanted) throws InterruptedException {
		long until = System.nanoTime() + Math.max(wanted.toNanos(), SHORTEST_REST.toNanos());
		this.monitor.sample();
		while (System.nanoTime() < until) {
			TimeUnit.NANOSECONDS.sleep(Math.min(until - System.nanoTime(), TimeUnit.MINUTES.toNanos(1)));
			this.output.accept("sample " + this.monitor.sample());
		}
		Connections documented = this.store.documentedConnections();
		Await.sparinglyUntil("each instance has at most " + documented, this.monitor::connections,
				(open) -> open.isWithin(documented, this.fleet.size()));
	}

	private void update() {
		this.fleet.update();
		this.fleet.awaitService();
		end(Stage.UPDATE);
	}

	/** Crashes the store, and returns the time at which it was back. */
	private long crash() throws InterruptedException {
		Runnable restart = this.store.crash();
		Thread.sleep(this.random.nextLong(1000, 5000));
		restart.run();
		end(Stage.OUTAGE);
		long restartedAt = this.phaseBegin;
		this.fleet.awaitService();
		end(Stage.RECOVERY);
		return restartedAt;
	}

	private void shutDown() {
		this.fleet.stopAll();
		Await.sparinglyUntil("no connection is left", this.monitor::connections, (open) -> open.all() == 0);
		Await.sparinglyUntil("no thread of an instance is left",
				() -> this.fleet.threads().stream().filter(SHARED_THREAD.asMatchPredicate().negate()).toList(),
				List::isEmpty);
		this.output.accept("sample " + this.monitor.sample());
		end(Stage.END);
	}

	private void end(Stage stage) {
		Phase phase = new Phase(stage, this.phaseBegin, System.nanoTime());
		this.phaseBegin = phase.until();
		this.phases.add(phase);
		Connections highest = this.monitor.takeHighest();
		this.output.accept("%s, at most %d connections for locks and %d in all".formatted(report().describe(phase),
				highest.forLocks(), highest.all()));
	}

	FleetReport report() {
		return new FleetReport(this.fleet.events(), this.fleet.notices(), List.copyOf(this.phases),
				FleetShop.JOB_SECONDS);
	}

}
