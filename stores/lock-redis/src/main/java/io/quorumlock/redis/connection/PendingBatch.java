package io.quorumlock.redis.connection;

import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.log.Loggers;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.time.LogThrottle;
import org.slf4j.Logger;

/**
 * A batch that has been submitted to a connection, and has no result yet.
 */
final class PendingBatch {

	private static final Logger logger = Loggers.get(PendingBatch.class);

	private static final LogThrottle failures = new LogThrottle(logger);

	final List<Operation> operations;

	final String[] arguments;

	/** When the batch was last sent, on the monotonic clock. */
	long sentAt;

	private final Consumer<BatchResult> result;

	private long sequence;

	private boolean repeated;

	PendingBatch(List<Operation> operations, String[] arguments, Consumer<BatchResult> result) {
		this.operations = operations;
		this.arguments = arguments;
		this.result = result;
	}

	void sentAs(long sequence) {
		this.repeated = this.sequence != 0;
		this.sequence = sequence;
	}

	/**
	 * Returns whether the batch may be repeated. That is allowed only once, and only if
	 * no other batch was sent after it.
	 */
	boolean maySendAgain(long lastSequence) {
		return this.sequence == lastSequence && !this.repeated;
	}

	void complete(BatchResult batch) {
		try {
			this.result.accept(batch);
		}
		catch (RuntimeException ex) {
			// Logs the exception, because Lettuce's future would swallow it
			failures.atError()
				.setCause(ex)
				.log("Handling the answer of a Redis server failed. Please report this as a bug");
		}
	}

	/** Completes batches that were sent together, each with its part of the result. */
	static void divide(List<PendingBatch> batches, BatchResult result) {
		int first = 0;
		for (PendingBatch batch : batches) {
			int next = first + batch.operations.size();
			batch.complete(result.part(first, next));
			first = next;
		}
	}

}
