package io.quorumlock.benchmark.load;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import javax.management.JMX;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.function.ThrowingFunction;

/**
 * Runs loads in the JVM of a contestant, as a {@link RemoteRunner} asks for them. Each
 * line of the input is either {@value #CLOSE}, or the milliseconds of a round and a task.
 */
public final class LoadRunner {

	static final String CLOSE = "close";

	/** Tells the replies from the other lines of the log. */
	static final String REPLY = "REPLY ";

	private static final Logger logger = LoggerFactory.getLogger(LoadRunner.class);

	private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

	private static final Allocations ALLOCATIONS = JMX.newMBeanProxy(ManagementFactory.getPlatformMBeanServer(),
			THREADS.getObjectName(), Allocations.class);

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final Map<String, Load> loads = new HashMap<>();

	private final Map<Load.Caller, Long> callsMade = new ConcurrentHashMap<>();

	private final Function<List<String>, Load> connector;

	private long compilerMillis;

	private LoadRunner(Function<List<String>, Load> connector) {
		this.connector = connector;
	}

	/**
	 * Serves until the input ends or a load fails, and then ends the JVM.
	 * @param connector creates the load for the words of a task, when it is first asked
	 * for
	 */
	public static void serve(Function<List<String>, Load> connector) {
		LoadRunner runner = new LoadRunner(connector);
		try (Scanner input = new Scanner(System.in, StandardCharsets.UTF_8)) {
			while (input.hasNextLine()) {
				logger.info(REPLY + "{}", runner.answer(input.nextLine()));
			}
		}
		catch (RuntimeException | Error ex) {
			logger.error("A contestant has failed", ex);
		}
		// The clients of other libraries may have left threads running
		System.exit(0);
	}

	private String answer(String line) {
		if (line.equals(CLOSE)) {
			this.loads.values().forEach((load) -> load.connections().run());
			this.loads.clear();
			this.callsMade.clear();
			return CLOSE;
		}
		String[] parts = line.split(" ", 2);
		return run(this.loads.computeIfAbsent(parts[1], this::connect), Long.parseLong(parts[0])).text();
	}

	/** Uses each reused key once, because many libraries insert a row for a new key. */
	private Load connect(String task) {
		Load load = this.connector.apply(List.of(task.split(" ", -1)));
		onAllThreads(load, (caller) -> {
			for (int call = 0; call < Keys.PER_THREAD; call++) {
				try {
					caller.call(call);
				}
				catch (Load.FailedCallException ex) {
					logger.warn("A call has failed before the first round: {}", ex.getMessage());
				}
			}
			this.callsMade.put(caller, (long) Keys.PER_THREAD);
			return caller;
		});
		return load;
	}

	private Round run(Load load, long millis) {
		Map<Long, Long> processorBefore = ofEachThread(THREADS::getThreadCpuTime);
		Map<Long, Long> bytesBefore = ofEachThread(ALLOCATIONS::getThreadAllocatedBytes);
		long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
		List<Calls> calls = onAllThreads(load, (caller) -> callUntil(end, caller, load.pause().toNanos()));
		long processor = growth(processorBefore, THREADS::getThreadCpuTime);
		long bytes = growth(bytesBefore, ALLOCATIONS::getThreadAllocatedBytes);
		double count = calls.stream().mapToDouble(Calls::count).sum();
		long[] nanos = calls.stream().flatMapToLong(Calls::nanos).sorted().toArray();
		long compiledBefore = this.compilerMillis;
		this.compilerMillis = ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
		return new Round(1000 * count / millis, percentile(nanos, 50) / 1e6, percentile(nanos, 99) / 1e6,
				processor / 1e3 / count, bytes / 1e3 / count, (double) (this.compilerMillis - compiledBefore) / millis,
				calls.stream().mapToLong(Calls::failed).sum());
	}

	/** The call that outlasts the round counts with the part that lies within it. */
	private Calls callUntil(long end, Load.Caller caller, long pauseNanos) throws InterruptedException {
		LongStream.Builder nanos = LongStream.builder();
		double count = 0;
		long failed = 0;
		long made = this.callsMade.getOrDefault(caller, 0L);
		for (long start = System.nanoTime(); start - end < 0; start = System.nanoTime()) {
			try {
				boolean isTimed = caller.call(made++);
				long duration = System.nanoTime() - start;
				count += Math.min(1, (double) (end - start) / duration);
				if (isTimed) {
					nanos.add(duration);
				}
			}
			catch (Load.FailedCallException ex) {
				failed++;
			}
			LockSupport.parkNanos(pauseNanos);
		}
		this.callsMade.put(caller, made);
		return new Calls(count, failed, nanos.build());
	}

	private <T> List<T> onAllThreads(Load load, ThrowingFunction<Load.Caller, T> work) {
		List<CompletableFuture<T>> results = load.callers()
			.stream()
			.map((caller) -> CompletableFuture.supplyAsync(() -> work.apply(caller), this.threads))
			.toList();
		return results.stream().map(CompletableFuture::join).toList();
	}

	/** Asks each thread, because the time of the process advances in steps of 10 ms. */
	private static Map<Long, Long> ofEachThread(Function<Long, Long> counter) {
		return LongStream.of(THREADS.getAllThreadIds()).boxed().collect(Collectors.toMap(Function.identity(), counter));
	}

	private static long growth(Map<Long, Long> before, Function<Long, Long> counter) {
		return ofEachThread(counter).entrySet()
			.stream()
			.mapToLong((thread) -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
			.sum();
	}

	private static double percentile(long[] sorted, int percent) {
		return (sorted.length > 0) ? sorted[(int) ((long) sorted.length * percent / 100)] : Double.NaN;
	}

	/** The counter that HotSpot adds to the standard bean for threads. */
	public interface Allocations {

		/** Returns how many bytes a thread has allocated, or -1 if it has ended. */
		long getThreadAllocatedBytes(long thread);

	}

	private record Calls(double count, long failed, LongStream nanos) {

	}

}
