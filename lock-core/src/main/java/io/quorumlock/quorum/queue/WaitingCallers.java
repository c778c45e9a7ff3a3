package io.quorumlock.quorum.queue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the callers that wait for a lock in the order of their arrival, with one timer
 * for the wait that ends first. This class is not thread-safe. A {@link LockQueue} guards
 * it with its monitor, and {@link SearchingCallers} uses it on the engine thread.
 */
final class WaitingCallers {

	private final EngineThread thread;

	private final HandOverPolicy policy;

	/** Returns how long a caller may still stay, in nanoseconds. */
	private final ToLongFunction<QueuedCaller> timeLeft;

	/** Runs when the timer fires, and must call {@link #removeOverdue()}. */
	private final Runnable due;

	private final Deque<QueuedCaller> callers = new ArrayDeque<>(1);

	private Timers.@Nullable Timer timer;

	private long timerDue;

	WaitingCallers(EngineThread thread, HandOverPolicy policy, ToLongFunction<QueuedCaller> timeLeft, Runnable due) {
		this.thread = thread;
		this.policy = policy;
		this.timeLeft = timeLeft;
		this.due = due;
	}

	void add(QueuedCaller caller) {
		this.callers.add(caller);
		long ends = this.thread.nanos() + this.timeLeft.applyAsLong(caller);
		if (this.timer == null || ends - this.timerDue < 0) {
			arm(ends);
		}
	}

	/** Returns the caller that has waited longest, or {@code null} if nobody waits. */
	@Nullable QueuedCaller first() {
		while (!this.callers.isEmpty() && this.policy.hasLeft(this.callers.element())) {
			this.callers.remove();
		}
		return this.callers.peek();
	}

	@Nullable QueuedCaller removeFirst() {
		QueuedCaller first = first();
		this.callers.poll();
		return first;
	}

	void remove(QueuedCaller caller) {
		this.callers.remove(caller);
	}

	void removeThoseWhoLeft() {
		this.callers.removeIf(this.policy::hasLeft);
	}

	/**
	 * Removes the callers that match the filter, except for the first {@code spared}
	 * callers.
	 */
	List<QueuedCaller> removeBehind(int spared, Predicate<QueuedCaller> filter) {
		List<QueuedCaller> removed = new ArrayList<>();
		Iterator<QueuedCaller> each = this.callers.iterator();
		for (int position = 0; each.hasNext(); position++) {
			QueuedCaller caller = each.next();
			if (position >= spared && filter.test(caller)) {
				each.remove();
				removed.add(caller);
			}
		}
		return removed;
	}

	/** Removes the callers whose time is over, and sets the timer for the others. */
	List<QueuedCaller> removeOverdue() {
		stop();
		List<QueuedCaller> overdue = new ArrayList<>();
		long soonest = Long.MAX_VALUE;
		for (QueuedCaller caller : List.copyOf(this.callers)) {
			long left = this.timeLeft.applyAsLong(caller);
			if (left <= 0) {
				this.callers.remove(caller);
				overdue.add(caller);
			}
			else {
				soonest = Math.min(soonest, left);
			}
		}
		if (!this.callers.isEmpty()) {
			arm(this.thread.nanos() + soonest);
		}
		return overdue;
	}

	List<QueuedCaller> removeAll() {
		List<QueuedCaller> all = List.copyOf(this.callers);
		this.callers.clear();
		stop();
		return all;
	}

	private void arm(long ends) {
		stop();
		this.timerDue = ends;
		this.timer = this.thread.schedule(ends - this.thread.nanos(), this.due);
	}

	int size() {
		return this.callers.size();
	}

	void stop() {
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

}
