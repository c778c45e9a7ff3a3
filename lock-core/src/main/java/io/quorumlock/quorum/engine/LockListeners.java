package io.quorumlock.quorum.engine;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.quorumlock.event.LockEvent;
import io.quorumlock.event.LockListener;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.LogThrottle;
import org.slf4j.Logger;

/**
 * Passes the events of locks and nodes to all listeners. A listener that throws does not
 * affect the other listeners. This class is thread-safe.
 */
final class LockListeners implements LockListener {

	private static final Logger logger = Loggers.get(LockListeners.class);

	private final LogThrottle failures = new LogThrottle(logger);

	private final List<LockListener> listeners;

	LockListeners(LockListener first) {
		this.listeners = new CopyOnWriteArrayList<>(List.of(first));
	}

	void add(LockListener listener) {
		this.listeners.add(listener);
	}

	@Override
	public void onEvent(LockEvent event) {
		for (LockListener listener : this.listeners) {
			try {
				listener.onEvent(event);
			}
			catch (RuntimeException | Error ex) {
				log(event, ex);
			}
		}
	}

	private void log(LockEvent event, Throwable ex) {
		try {
			this.failures.atError()
				.setCause(ex)
				.log("A listener threw an exception for {}. The other listeners still get the event. Handle "
						+ "the exception in the listener", event);
		}
		catch (OutOfMemoryError again) {
			// The state of the engine is intact, so its task must go on
		}
	}

}
