package io.quorumlock.spring.actuate.console;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the console's history of a lock or a role, which instances send to each
 * other.
 *
 * @param instance the id of the instance to which the event happened
 * @param at when the event began, by the clock of that instance
 * @param subject the lock with its keys, or the role
 * @param detail the reason for a loss, or the term of a leader
 */
record HistoryEvent(Kind kind, String instance, Instant at, Duration duration, String subject, String detail) {

	/**
	 * The detail of a hold whose lease was lost. Such a hold ended no later than when the
	 * next holder got the lock, even if a paused process noticed the loss afterwards.
	 */
	static final String UNTIL_THE_NEXT = "until the next";

	private static final String SEPARATOR = "\t";

	private static final int MAX_NAME_LENGTH = 120;

	HistoryEvent {
		subject = shortened(subject);
	}

	/**
	 * Creates the event for a leader's term. The number of a term is the time in
	 * microseconds at which the leader asked for it, so all instances create the same
	 * event.
	 */
	static HistoryEvent term(String role, String leader, long term) {
		return new HistoryEvent(Kind.LED, leader, Instant.ofEpochMilli(term / 1000), Duration.ZERO, role,
				Long.toString(term));
	}

	/** Returns a key that is equal for the copies of one event. */
	String key() {
		return switch (this.kind) {
			case WAITED -> this.kind + this.instance + SEPARATOR + this.subject;
			case LED -> this.kind + this.detail + SEPARATOR + this.subject;
			case HELD, LOST -> text();
		};
	}

	Instant end() {
		return this.at.plus(this.duration);
	}

	String text() {
		return String.join(SEPARATOR, this.kind.name(), this.instance, Long.toString(this.at.toEpochMilli()),
				Long.toString(this.duration.toMillis()), this.subject, this.detail);
	}

	static @Nullable HistoryEvent read(String text) {
		String[] parts = text.split(SEPARATOR, -1);
		try {
			return new HistoryEvent(Kind.valueOf(parts[0]), parts[1], Instant.ofEpochMilli(Long.parseLong(parts[2])),
					Duration.ofMillis(Long.parseLong(parts[3])), parts[4], parts[5]);
		}
		catch (IllegalArgumentException | IndexOutOfBoundsException ex) {
			return null;
		}
	}

	/**
	 * Returns what instances compete for: each key of a lock, or its name if it has no
	 * key.
	 */
	static List<String> subjects(LockName lock) {
		return (lock.keys().size() < 2) ? List.of(shortened(lock.toString()))
				: lock.keys().stream().map((key) -> shortened(LockName.of(lock.name(), key).toString())).toList();
	}

	static String shortened(String name) {
		return (name.length() > MAX_NAME_LENGTH) ? name.substring(0, MAX_NAME_LENGTH) + "…" : name;
	}

	/**
	 * The kinds of events. The most important kind comes first, because an answer to
	 * another instance may be cut off.
	 */
	enum Kind {

		/** A lease was lost. */
		LOST(Duration.ofHours(1), 100, Comparator.comparing(HistoryEvent::at)),

		/** An instance became the leader of a role. */
		LED(Duration.ofHours(1), 300, Comparator.comparing(HistoryEvent::at)),

		/**
		 * A caller waited for a lock, successfully or not. Only the longest wait of each
		 * instance for a lock is kept.
		 */
		WAITED(Duration.ofMinutes(10), 100, Comparator.comparing(HistoryEvent::duration)),

		/** A caller has held a lock. */
		HELD(Duration.ofSeconds(30), 500, Comparator.comparing(HistoryEvent::at));

		/** How long an event of this kind is remembered. */
		final Duration memory;

		/** How many events of this kind are remembered at most. */
		final int most;

		/** Orders events of this kind, the least important first. */
		@SuppressWarnings("ImmutableEnumChecker")
		final Comparator<HistoryEvent> order;

		Kind(Duration memory, int most, Comparator<HistoryEvent> order) {
			this.memory = memory;
			this.most = most;
			this.order = order;
		}

	}

}
