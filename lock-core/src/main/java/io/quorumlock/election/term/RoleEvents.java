package io.quorumlock.election.term;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

import io.quorumlock.election.EventStamp;
import io.quorumlock.election.LeadershipEvent;
import io.quorumlock.election.LeadershipListener;
import io.quorumlock.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Numbers the events of one role and delivers them through its mailbox. Used on the
 * engine's thread only.
 */
public final class RoleEvents {

	private static final Logger logger = LoggerFactory.getLogger(RoleEvents.class);

	private final String role;

	private final Ticker ticker;

	private final LeadershipListener listener;

	private final Mailbox mailbox;

	private long sequence;

	public RoleEvents(String role, Ticker ticker, LeadershipListener listener, Executor executor) {
		this(role, ticker, listener, new Mailbox(role, executor, () -> {
		}, ticker));
	}

	private RoleEvents(String role, Ticker ticker, LeadershipListener listener, Mailbox mailbox) {
		this.role = role;
		this.ticker = ticker;
		this.listener = listener;
		this.mailbox = mailbox;
	}

	/** Delivers events on a thread of their own, which ends on {@link #close}. */
	public static RoleEvents threaded(String role, Ticker ticker, LeadershipListener listener) {
		return new RoleEvents(role, ticker, listener, Mailbox.threaded(role, ticker));
	}

	/** The time that events are stamped with. */
	public Instant now() {
		return this.ticker.now();
	}

	/**
	 * Posts an event.
	 * @param current whether the event is still true; called by any thread
	 */
	public void post(long term, String instanceId, BooleanSupplier current,
			Function<EventStamp, LeadershipEvent> event) {
		post(term, instanceId, current, event, (failure) -> {
		});
	}

	/**
	 * Posts an event, and reports the failure of a listener.
	 * @param failed called on the mailbox's thread with the exception
	 */
	void post(long term, String instanceId, BooleanSupplier current, Function<EventStamp, LeadershipEvent> event,
			Consumer<Throwable> failed) {
		LeadershipEvent stamped = event
			.apply(new EventStamp(this.role, term, instanceId, ++this.sequence, now(), current));
		this.mailbox.post(() -> {
			try {
				this.listener.onEvent(stamped);
			}
			catch (RuntimeException | Error ex) {
				logger.atError()
					.addKeyValue("role", this.role)
					.addKeyValue("term", term)
					.setCause(ex)
					.log("A listener threw an exception for {}", stamped);
				failed.accept(ex);
				if (ex instanceof Error error) {
					throw error;
				}
			}
		});
	}

	/** Runs a task after the listener has handled all events so far. */
	void afterwards(Runnable task) {
		this.mailbox.post(task);
	}

	/**
	 * The time that the listener has needed for the current event so far.
	 * @return the time, zero if there is no such event
	 */
	public Duration busy() {
		return this.mailbox.busy();
	}

	/** Delivers no more events. */
	public void close(Runnable last) {
		this.mailbox.post(last);
		this.mailbox.close();
	}

}
