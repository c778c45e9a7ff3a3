package io.quorumlock.benchmark.operation;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.quorumlock.testkit.Await;

/** A thread that makes up to 100 calls a second, each with a new key, and times them. */
final class SteadyCalls implements AutoCloseable {

	private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

	private final BlockingQueue<Long> nanos = new LinkedBlockingQueue<>();

	private final Future<?> calls;

	SteadyCalls(Consumer<String> call) {
		this.calls = this.thread.scheduleAtFixedRate(() -> {
			long start = System.nanoTime();
			call.accept(UUID.randomUUID().toString());
			this.nanos.add(System.nanoTime() - start);
		}, 0, 10, TimeUnit.MILLISECONDS);
	}

	/** Returns the 99th percentile in milliseconds, and begins to count again. */
	double takePercentile() {
		List<Long> taken = new ArrayList<>();
		this.nanos.drainTo(taken);
		return Figures.millisAt(99, taken);
	}

	/** Throws the exception that has ended the calls, if there was one. */
	void requireNoFailure() throws ExecutionException, InterruptedException {
		if (this.calls.isDone()) {
			this.calls.get();
		}
	}

	@Override
	public void close() {
		this.thread.shutdown();
		Await.until("the last call has ended", this.thread::isTerminated);
	}

}
