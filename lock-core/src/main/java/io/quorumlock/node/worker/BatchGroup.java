package io.quorumlock.node.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.node.worker.BatchQueue.Batch;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * The batches that the store runs together, and their results.
 * <p>
 * In a database, a group with all kinds of operations takes up to about ten statements,
 * but the first statement already grants the free locks. If the store is slow, the
 * batches that are complete are therefore delivered without waiting for the rest. The
 * {@link Worker} answers the requests, and the engine's thread delivers the results.
 */
final class BatchGroup {

	/** Once a group has run this long, early results are worth waking the engine. */
	private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	/**
	 * The delay of an early delivery, so that the batches that one statement has
	 * completed are delivered together and in order.
	 */
	private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private final List<Part> parts = new ArrayList<>();

	private final List<PendingOperation> requests = new ArrayList<>();

	private final Ticker ticker;

	private final Timers engine;

	private final BiConsumer<Batch, BatchResult> delivery;

	private final long beganAt;

	private final AtomicBoolean deliveryIsDue = new AtomicBoolean();

	/**
	 * Creates a group that starts to run now.
	 * @param delivery is called once for each batch, on the engine's thread
	 */
	BatchGroup(List<Batch> batches, Ticker ticker, Timers engine, BiConsumer<Batch, BatchResult> delivery) {
		this.ticker = ticker;
		this.engine = engine;
		this.delivery = delivery;
		this.beganAt = ticker.nanos();
		// A listing splits the operations on names into two statements, so listings go
		// last
		for (Batch batch : batches) {
			if (!isListing(batch)) {
				add(batch);
			}
		}
		for (Batch batch : batches) {
			if (isListing(batch)) {
				add(batch);
			}
		}
	}

	private static boolean isListing(Batch batch) {
		return batch.operations().size() == 1 && batch.operations().get(0) instanceof Operation.ListHeld;
	}

	private void add(Batch batch) {
		Part part = new Part(batch);
		this.parts.add(part);
		this.requests.addAll(part.requests);
	}

	/** The requests of all batches, in the order in which they are to be run. */
	List<PendingOperation> requests() {
		return this.requests;
	}

	private void deliverSoonIfSlow() {
		if (this.parts.size() > 1 && this.ticker.nanos() - this.beganAt >= SLOW_NANOS
				&& this.deliveryIsDue.compareAndSet(false, true)) {
			this.engine.runOrQueue(() -> this.engine.schedule(GATHER_NANOS, this::deliverComplete));
		}
	}

	private void deliverComplete() {
		this.deliveryIsDue.set(false);
		for (Part part : this.parts) {
			if (part.open == 0) {
				part.deliver(null);
			}
			else if (part.batch.operations().stream().anyMatch(Operation.Open.class::isInstance)) {
				// A grant is of no use until its session has been confirmed
				return;
			}
		}
	}

	/**
	 * Delivers the results that have not been delivered yet. Engine thread only.
	 * @param failure the result of these batches if the group has failed, otherwise
	 * {@code null}
	 */
	void finish(@Nullable BatchResult failure) {
		this.parts.forEach((part) -> part.deliver(failure));
	}

	/** One batch of the group. */
	private final class Part {

		private final Batch batch;

		private final List<PendingOperation> requests;

		/** The number of unanswered requests. Only the worker writes it. */
		private volatile int open;

		private boolean delivered;

		Part(Batch batch) {
			this.batch = batch;
			this.requests = PendingOperation.of(batch.operations(), this::answered);
			// An empty batch is complete only when the whole group has been answered
			this.open = Math.max(1, this.requests.size());
		}

		private void answered() {
			int left = this.open - 1;
			this.open = left;
			if (left == 0) {
				deliverSoonIfSlow();
			}
		}

		private void deliver(@Nullable BatchResult failure) {
			if (!this.delivered) {
				this.delivered = true;
				BatchGroup.this.delivery.accept(this.batch, (failure != null) ? failure
						: new BatchResult.Answered(PendingOperation.answers(this.requests)));
			}
		}

	}

}
