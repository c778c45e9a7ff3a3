package io.quorumlock.quorum.readwrite;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Limits how many writers of this instance ask the nodes at the same time, over all
 * locks. Each writer sends 34 requests, and needs all of them granted. In a burst, the
 * requests of all writers would otherwise share the store, so that none of them finishes
 * in time, and they would hold up the calls for other locks.
 * <p>
 * A writer leaves the line as soon as it has the lock, or has to wait for a holder. Only
 * the engine thread uses this class.
 */
final class WriterThrottle {

	static final int MAX_ASKING = 16;

	private final Set<WriteLockAcquirer> asking = new HashSet<>();

	/** The writers that wait for their turn. Those that have ended are removed lazily. */
	private final Deque<WriteLockAcquirer> waiting = new ArrayDeque<>();

	/** Adds a writer, and returns whether it may ask at once. */
	boolean enter(WriteLockAcquirer writer) {
		if (this.asking.size() < MAX_ASKING) {
			return this.asking.add(writer);
		}
		this.waiting.add(writer);
		return false;
	}

	/** Gives the turn of a writer to the next writer. Further calls have no effect. */
	void leave(WriteLockAcquirer writer) {
		WriteLockAcquirer next = this.asking.remove(writer) ? next() : null;
		while (!this.waiting.isEmpty() && this.waiting.getFirst().isOver()) {
			this.waiting.removeFirst();
		}
		if (next != null) {
			this.asking.add(next);
			next.askForGate();
		}
	}

	/**
	 * Removes the writer that has waited longest, or the newest one if the line is too
	 * long. In the order of arrival, no writer would then have enough time left.
	 */
	private @Nullable WriteLockAcquirer next() {
		WriteLockAcquirer next;
		do {
			WriteLockAcquirer oldest = this.waiting.peekFirst();
			next = (oldest != null && !oldest.isOver() && oldest.isLate()) ? this.waiting.pollLast()
					: this.waiting.pollFirst();
		}
		while (next != null && next.isOver());
		return next;
	}

}
