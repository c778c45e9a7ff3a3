package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.time.Futures;
import io.quorumlock.spring.time.TimeSource;

/**
 * Lets the dynamic jobs of an instance poll the store without holding up its locks, even
 * if there are thousands of them. Two rules limit their traffic:
 * <ul>
 * <li>The polls go to the store in small batches, one batch at a time, and leave the
 * store to the locks for most of the time. A lock waits for at most one batch.</li>
 * <li>The more jobs there are, the less often each of them is polled while nothing is
 * due. A job that is due is polled as soon as any other job would be.</li>
 * </ul>
 * Thread-safe.
 */
final class PacedPollBatcher extends PollBatcher {

	private static final int BATCH = 25;

	/** The pause after a batch lasts this many times as long as the batch. */
	private static final int PAUSE_FACTOR = 3;

	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

	private final TimeSource time;

	private final Supplier<JobStore> store;

	private final IntSupplier jobs;

	private final Queue<Poll> waiting = new ArrayDeque<>();

	/** Whether a batch is under way or planned. */
	private boolean busy;

	/**
	 * Creates the batcher.
	 * @param jobs returns the present number of dynamic jobs
	 */
	PacedPollBatcher(TimeSource time, Supplier<JobStore> store, IntSupplier jobs) {
		super(time, store);
		this.time = time;
		this.store = store;
		this.jobs = jobs;
	}

	/** The polls only join the queue here, so they need not occupy the engine thread. */
	@Override
	void begin(Runnable polls) {
		polls.run();
	}

	@Override
	Duration relaxed(Duration interval) {
		return interval.multipliedBy(1 + Math.max(0, this.jobs.getAsInt() - 1) / DynamicJobIndex.FEW);
	}

	@Override
	synchronized CompletableFuture<?> send(Supplier<CompletableFuture<?>> requests) {
		Poll poll = new Poll(requests, new CompletableFuture<>());
		// In this order, a full heap costs only this poll
		if (!this.busy) {
			this.time.schedule(Duration.ZERO, this::sendBatch);
			this.busy = true;
		}
		this.waiting.add(poll);
		return poll.done();
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void sendBatch() {
		List<Poll> batch = take();
		if (batch.isEmpty()) {
			return;
		}
		long sentAt = this.time.nanos();
		Futures.attempt(() -> this.store.get().together(() -> Futures.all(batch, Poll::send)))
			.whenComplete(Futures.settingTimers(this.time, (done, failure) -> {
				Duration pause = Duration.ofNanos(this.time.nanos() - sentAt).multipliedBy(PAUSE_FACTOR);
				this.time.schedule((failure == null && pause.compareTo(LONGEST_PAUSE) < 0) ? pause : LONGEST_PAUSE,
						this::sendBatch);
				if (failure != null) {
					// The batch may have failed before its polls were sent
					batch.forEach((poll) -> poll.done().completeExceptionally(failure));
				}
			}));
	}

	private synchronized List<Poll> take() {
		List<Poll> batch = new ArrayList<>();
		while (batch.size() < BATCH && !this.waiting.isEmpty()) {
			batch.add(this.waiting.remove());
		}
		this.busy = !batch.isEmpty();
		return batch;
	}

	private record Poll(Supplier<CompletableFuture<?>> requests, CompletableFuture<Boolean> done) {

		@SuppressWarnings("FutureReturnValueIgnored")
		CompletableFuture<Boolean> send() {
			Futures.attempt(this.requests).whenComplete((answer, failure) -> {
				if (failure != null) {
					this.done.completeExceptionally(failure);
				}
				else {
					this.done.complete(true);
				}
			});
			return this.done;
		}

	}

}
