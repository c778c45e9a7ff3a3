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
 * The callers that wait for a lock, in order, and one timer for the earliest end of a
 * wait. Guarded by the monitor of the queue.
 */
final class WaitingCallers {

	private final EngineThread thread;

	private final HandOverPolicy rules;

	/** How long a caller may still stay, in ns. */
	private final ToLongFunction<QueuedCaller> timeLeft;

	private final Runnable due;

	private final Deque<QueuedCaller> callers = new ArrayDeque<>(1);

	private Timers.@Nullable Timer timer;

	private long timerDue;

	WaitingCallers(EngineThread thread, HandOverPolicy rules, ToLongFunction<QueuedCaller> timeLeft, Runnable due) {
		this.thread = thread;
		this.rules = rules;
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

	/** Returns the caller that has waited longest, {@code null} if there is none. */
	@Nullable QueuedCaller first() {
		while (!this.callers.isEmpty() && this.rules.hasLeft(this.callers.element())) {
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
		this.callers.removeIf(this.rules::hasLeft);
	}

	/** Removes the callers that match, except for a number of the first ones. */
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
