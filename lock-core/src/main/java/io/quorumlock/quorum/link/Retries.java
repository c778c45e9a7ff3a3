package io.quorumlock.quorum.link;

import java.util.LinkedHashMap;
import java.util.Map;

import io.quorumlock.time.Timers;

/**
 * The actions that are repeated when a node answers again, or after a time at the latest.
 * Used on the engine's thread only.
 */
final class Retries {

	private final Timers timers;

	private final Map<Runnable, Timers.Timer> waiting = new LinkedHashMap<>();

	Retries(Timers timers) {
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
