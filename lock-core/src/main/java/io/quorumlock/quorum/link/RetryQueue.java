package io.quorumlock.quorum.link;

import java.util.LinkedHashMap;
import java.util.Map;

import io.quorumlock.time.Timers;

/**
 * Queues actions until their node answers again, or until their timeout is over. Only the
 * engine thread uses this class.
 */
final class RetryQueue {

	private final Timers timers;

	private final Map<Runnable, Timers.Timer> waiting = new LinkedHashMap<>();

	RetryQueue(Timers timers) {
		this.timers = timers;
	}

	void add(long timeoutNanos, Runnable action) {
		this.waiting.put(action, this.timers.schedule(timeoutNanos, () -> {
			this.waiting.remove(action);
			action.run();
		}));
	}

	void runAll() {
		if (!this.waiting.isEmpty()) {
			Map<Runnable, Timers.Timer> due = new LinkedHashMap<>(this.waiting);
			this.waiting.clear();
			due.forEach((action, timer) -> {
				timer.cancel();
				action.run();
			});
		}
	}

}
