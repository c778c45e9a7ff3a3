package io.quorumlock.verification.histories;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.histories.FleetStore.Connections;

/**
 * Watches what a fleet uses. It counts the connections once a second, and writes a time
 * series of the heap, the threads and the size of the store.
 */
@RealTime
final class FleetMonitor implements AutoCloseable {

	private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

	private final AtomicLong mostForLocks = new AtomicLong();

	private final AtomicLong mostOfAll = new AtomicLong();

	private final long begin = System.nanoTime();

	private final Fleet fleet;

	private final FleetStore store;

	private final PrintStream series;

	private final ScheduledFuture<?> counting;

	private boolean hasHeader;

	FleetMonitor(Fleet fleet, FleetStore store, Path file) throws IOException {
		this.fleet = fleet;
		this.store = store;
		this.series = new PrintStream(file.toFile(), StandardCharsets.UTF_8);
		this.counting = this.timer.scheduleWithFixedDelay(this::countUnlessDown, 1, 1, TimeUnit.SECONDS);
	}

	private void countUnlessDown() {
		try {
			connections();
		}
		catch (IllegalStateException | UncheckedIOException ex) {
			// The store has crashed, so it has no connections
		}
	}

	/** Counts the connections. Two counts at the same time would see each other. */
	synchronized Connections connections() {
		Connections open = this.store.connections();
		this.mostForLocks.accumulateAndGet(open.forLocks(), Math::max);
		this.mostOfAll.accumulateAndGet(open.all(), Math::max);
		return open;
	}

	/** Returns the most connections that were seen since the last call. */
	Connections takeHighest() {
		return new Connections(this.mostForLocks.getAndSet(0), this.mostOfAll.getAndSet(0));
	}

	/** Adds a line to the time series, and returns its figures. */
	synchronized Map<String, Long> sample() {
		Map<String, Long> figures = new LinkedHashMap<>();
		figures.put("second", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - this.begin));
		figures.put("instances", (long) this.fleet.size());
		figures.put("heap_kB", this.fleet.jvms().stream().mapToLong(FleetHost::heapAfterCollection).sum() / 1000);
		figures.put("threads", (long) this.fleet.threads().size());
		figures.put("processor_ms",
				this.fleet.jvms().stream().mapToLong((jvm) -> jvm.processorTime().toMillis()).sum());
		Connections open = connections();
		figures.put("lock_connections", open.forLocks());
		figures.put("all_connections", open.all());
		figures.putAll(this.store.sizes());
		if (!this.hasHeader) {
			this.hasHeader = true;
			this.series.println(String.join("\t", figures.keySet()));
		}
		this.series.println(figures.values().stream().map(String::valueOf).collect(Collectors.joining("\t")));
		return figures;
	}

	@Override
	public void close() {
		this.counting.cancel(false);
		this.timer.shutdown();
		this.series.close();
	}

}
