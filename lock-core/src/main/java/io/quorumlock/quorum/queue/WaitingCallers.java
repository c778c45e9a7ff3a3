package io.quorumlock.quorum.queue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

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

	private final Runnable due;

	private final Deque<QueuedCaller> callers = new ArrayDeque<>(1);

	private Timers.@Nullable Timer timer;

	private long timerDue;

	WaitingCallers(EngineThread thread, HandOverPolicy rules, Runnable due) {
		this.thread = thread;
		this.rules = rules;
		this.due = due;
	}

	void add(QueuedCaller caller) {
		this.callers.add(caller);
		long ends = this.thread.nanos() + caller.leftNanos();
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

	List<QueuedCaller> removeOverdue() {
		stop();
		List<QueuedCaller> overdue = new ArrayList<>();
		long soonest = Long.MAX_VALUE;
		for (QueuedCaller caller : List.copyOf(this.callers)) {
			long left = caller.leftNanos();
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
