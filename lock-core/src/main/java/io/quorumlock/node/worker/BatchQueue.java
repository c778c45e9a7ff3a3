package io.quorumlock.node.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.time.Ticker;

/**
 * The batches that wait for the single connection of a node. A batch that just misses a
 * request has to wait for a whole round trip, so the queue delays a request briefly when
 * it expects more batches. Any thread may add batches, but only one thread takes them.
 */
final class BatchQueue {

	/**
	 * The most operations that are taken at once, unless a single batch has more. They
	 * are answered together, after a few requests.
	 */
	static final int MAX_TAKEN = WorkerNode.MAX_OPERATIONS;

	/** How long a single release waits for an acquire, which often follows at once. */
	private static final long AFTER_RELEASE_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

	/** How long a single release waits if the store is distant. */
	private static final long AFTER_DISTANT_RELEASE_NANOS = TimeUnit.MICROSECONDS.toNanos(400);

	/**
	 * The number of acquires in one request from which their callers are assumed to work
	 * in loops. Without a delay, such callers would form two groups, each of which waits
	 * for the round trip of the other.
	 */
	private static final int CROWD = 8;

	/** The longest wait for a crowd. It pays only if a round trip takes longer. */
	private static final long AFTER_CROWD_NANOS = TimeUnit.MICROSECONDS.toNanos(900);

	private final Queue<Batch> waiting = new ConcurrentLinkedQueue<>();

	private final AtomicInteger waitingAcquires = new AtomicInteger();

	private final AtomicBoolean takeIsDue = new AtomicBoolean();

	private final Ticker ticker;

	private volatile long firstAddedAt;

	private long takenAt;

	private int takenAcquires;

	/** Whether the last take has left batches behind, which have waited long enough. */
	private boolean isBehind;

	/** The fastest answer so far to batches with an acquire, in nanoseconds. */
	private long shortestTrip = Long.MAX_VALUE;

	/** How many acquires the next request waits for. */
	private int expectedAcquires;

	private long answeredAt;

	BatchQueue(Ticker ticker) {
		this.ticker = ticker;
	}

	/**
	 * Adds a batch.
	 * @return whether the caller must schedule a {@link #take}, because none is pending
	 */
	boolean add(Batch batch) {
		this.waitingAcquires.addAndGet(batch.acquires());
		if (this.waiting.isEmpty()) {
			this.firstAddedAt = this.ticker.nanos();
		}
		this.waiting.add(batch);
		return this.takeIsDue.compareAndSet(false, true);
	}

	/**
	 * Returns how much longer the next request should wait for more batches. Zero or less
	 * means that it should run at once.
	 */
	long nanosToWait() {
		Batch first = this.waiting.peek();
		int acquires = this.waitingAcquires.get();
		if (first == null || this.isBehind) {
			return 0;
		}
		long now = this.ticker.nanos();
		long forCrowd = (acquires < this.expectedAcquires) ? this.answeredAt + AFTER_CROWD_NANOS - now : 0;
		long afterRelease = isDistant() ? AFTER_DISTANT_RELEASE_NANOS : AFTER_RELEASE_NANOS;
		boolean isAlone = acquires == 0 && first.isLoneRelease() && this.waiting.size() == 1;
		return Math.max(forCrowd, isAlone ? this.firstAddedAt + afterRelease - now : 0);
	}

	/** Takes the first batches, in their order, up to {@link #MAX_TAKEN} operations. */
	List<Batch> take() {
		this.takeIsDue.set(false);
		List<Batch> batches = new ArrayList<>();
		int operations = 0;
		this.takenAcquires = 0;
		this.isBehind = false;
		for (Batch next = this.waiting.peek(); next != null; next = this.waiting.peek()) {
			operations += next.operations().size();
			if (operations > MAX_TAKEN && !batches.isEmpty()) {
				this.isBehind = true;
				break;
			}
			batches.add(this.waiting.remove());
			this.takenAcquires += next.acquires();
		}
		this.waitingAcquires.addAndGet(-this.takenAcquires);
		this.takenAt = this.ticker.nanos();
		return batches;
	}

	/**
	 * Returns whether the caller must schedule another {@link #take}, because batches
	 * were left behind and no take is pending.
	 */
	boolean needsAnotherTake() {
		return this.isBehind && this.takeIsDue.compareAndSet(false, true);
	}

	/** Records that the store has answered the batches that were taken last. */
	void answered() {
		this.answeredAt = this.ticker.nanos();
		if (this.takenAcquires > 0) {
			this.shortestTrip = Math.min(this.shortestTrip, this.answeredAt - this.takenAt);
		}
		boolean pays = this.takenAcquires >= CROWD && isDistant();
		this.expectedAcquires = pays ? this.waitingAcquires.get() + this.takenAcquires : 0;
	}

	private boolean isDistant() {
		return this.shortestTrip != Long.MAX_VALUE && this.shortestTrip > AFTER_CROWD_NANOS;
	}

	record Batch(List<Operation> operations, Consumer<BatchResult> result) {

		boolean isLoneRelease() {
			return this.operations.size() == 1 && this.operations.get(0) instanceof Operation.Release;
		}

		int acquires() {
			int count = 0;
			for (Operation operation : this.operations) {
				count += (operation instanceof Operation.Acquire) ? 1 : 0;
			}
			return count;
		}

	}

}
