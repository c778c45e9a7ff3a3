package io.quorumlock.records.node;

import java.time.Duration;
import java.util.function.Consumer;

import io.quorumlock.QuarantineCause;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeDecision.Message;
import io.quorumlock.node.NodeRules;
import io.quorumlock.records.node.RecordStore.Clock;
import io.quorumlock.records.node.RecordStore.Reading;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import org.jspecify.annotations.Nullable;

/**
 * Checks the incarnation marker in each reading, and begins a new incarnation if the
 * store may have lost records.
 */
final class MarkerCheck {

	/**
	 * How long an instance waits before it takes a store without a marker for new.
	 * Running instances notice within this time that the store was emptied, and write a
	 * marker with a quarantine.
	 */
	static final Duration PROBATION = Duration.ofSeconds(2);

	/**
	 * How long a reading of the marker vouches for writes that follow it. Dropping
	 * records and restoring them takes far longer.
	 */
	static final Duration FRESH = Duration.ofMillis(50);

	/** How far a clock may be behind the marker before it counts as set back. */
	private static final long CLOCK_SET_MICROS = 1_000_000;

	private final RecordStore store;

	private final NodeRules rules;

	private final RecordStopwatch stopwatch;

	private final Consumer<Duration> pause;

	private final Consumer<Message> messages;

	private final QuarantineTimer timer;

	private final WarnOnce disagreement = new WarnOnce(Loggers.get(MarkerCheck.class));

	/** The last valid marker, or {@code null} if this instance has never seen one. */
	private @Nullable ObservedMarker last;

	/** Whether nothing has cast doubt on the last marker. */
	private boolean isTrusted;

	private long askedAtNanos;

	private long answeredAtNanos;

	private boolean hasWaited;

	MarkerCheck(RecordStore store, NodeRules rules, RecordStopwatch stopwatch, Consumer<Duration> pause,
			Consumer<Message> messages) {
		this.store = store;
		this.rules = rules;
		this.stopwatch = stopwatch;
		this.pause = pause;
		this.messages = messages;
		this.timer = new QuarantineTimer(store);
	}

	/**
	 * Checks the marker in a reading that has just arrived.
	 * @param askedAt when the reading was requested
	 * @return the marker, or {@code null} if it had to be written and must be read again
	 */
	@Nullable ObservedMarker check(Reading reading, long askedAt) {
		this.isTrusted = false;
		Clock clock = this.stopwatch.clockOf(reading);
		Stored stored = reading.records().get(RecordStore.MARKER);
		if (stored == null) {
			replaceMissing(clock);
			return null;
		}
		StoredMarker marker = read(stored);
		Incarnation present = marker.incarnation();
		QuarantineCause cause = doubt(marker, reading.origin(), clock);
		if (cause != null) {
			warnOfDisagreement(marker, reading.origin());
			Incarnation next = this.rules.next(cause, longestLease(present), clock.micros());
			begin(stored.version(), next.above(present), clock);
			return null;
		}
		if (isDatedByAnInstance(marker, reading)) {
			begin(stored.version(), first(present.cause(), clock), clock);
			return null;
		}
		ObservedMarker observed = new ObservedMarker(marker, stored.version(), clock, now(marker, clock));
		String origin = reading.origin().isEmpty() ? marker.origin() : reading.origin();
		boolean isOpen = present.votes(observed.nowMicros()) || hasRunOut(present, observed);
		StoredMarker complete = new StoredMarker(present, marker.metadata(), origin, marker.clock(), isOpen);
		if (!complete.equals(marker) || reading.origin().isEmpty()) {
			write(stored.version(), complete);
			return null;
		}
		this.last = observed;
		this.isTrusted = true;
		this.askedAtNanos = askedAt;
		this.answeredAtNanos = this.stopwatch.nanos();
		return observed;
	}

	/**
	 * Warns if another instance has written its origin into the marker although this
	 * instance still reads the same origin. Each of them then takes the other's marker
	 * for a restore.
	 */
	private void warnOfDisagreement(StoredMarker marker, String origin) {
		boolean isUnchanged = this.last != null && this.last.marker().origin().equals(origin);
		if (isUnchanged && !marker.origin().isEmpty() && !marker.origin().equals(origin)) {
			this.disagreement.atWarn()
				.log("Two instances get different incarnations from the same lock store. The store is quarantined "
						+ "again and again for as long as both run. For the portable JDBC store, give all instances "
						+ "the same 'lock.portable-jdbc.incarnation-query', whose result must not depend on the "
						+ "connection, and stop those that have another one");
		}
	}

	/** Asks the timer, and tells the instances that expect a longer quarantine. */
	private boolean hasRunOut(Incarnation present, ObservedMarker observed) {
		boolean hasRunOut = this.timer.hasRunOut(present, observed.nowMicros());
		if (hasRunOut) {
			this.messages.accept(new Message(Incarnation.CHANNEL, Incarnation.BORN));
		}
		return hasRunOut;
	}

	private StoredMarker read(Stored stored) {
		try {
			return StoredMarker.of(stored.text());
		}
		catch (UnreadableRecordException ex) {
			throw ex.asFailureOf(this.store, RecordStore.MARKER);
		}
	}

	/** Returns why the store may have lost records, or {@code null} if it has not. */
	private @Nullable QuarantineCause doubt(StoredMarker marker, String origin, Clock clock) {
		Incarnation present = marker.incarnation();
		Incarnation known = (this.last != null) ? this.last.marker().incarnation() : present;
		if (marker.clock().equals(clock.name()) && present.startedAt() > clock.micros() + CLOCK_SET_MICROS) {
			return QuarantineCause.CLOCK_SET;
		}
		if (present.cause() == QuarantineCause.NEW && present.startedAt() != known.startedAt()) {
			// Another instance has taken the store for new, but this one knows better
			return QuarantineCause.EMPTIED;
		}
		if (origin.isEmpty()) {
			// One quarantine is enough if another instance has noticed the restore first
			boolean isHandled = present.cause() == QuarantineCause.RESTORED && present.startedAt() > known.startedAt();
			return isHandled ? null : QuarantineCause.RESTORED;
		}
		return (marker.origin().isEmpty() || marker.origin().equals(origin)) ? null : QuarantineCause.RESTORED;
	}

	/** A restored marker may not know of a longer lease time that was told since. */
	private long longestLease(Incarnation present) {
		long known = (this.last != null) ? this.last.marker().incarnation().longestLeaseMillis() : 0;
		return Math.max(present.longestLeaseMillis(), known);
	}

	/**
	 * Returns whether a marker that nobody has used yet should get the time of the
	 * store's clock. A store may be unable to tell its time while it has no records.
	 */
	private static boolean isDatedByAnInstance(StoredMarker marker, Reading reading) {
		Clock told = reading.clock();
		QuarantineCause cause = marker.incarnation().cause();
		return marker.origin().isEmpty() && (cause == QuarantineCause.NEW || cause == QuarantineCause.EMPTIED)
				&& told != null && !told.name().isEmpty() && !told.name().equals(marker.clock());
	}

	private void replaceMissing(Clock clock) {
		if (this.last != null || this.store.wasUsed()) {
			begin(null, first(QuarantineCause.EMPTIED, clock), clock);
		}
		else if (this.hasWaited) {
			begin(null, first(QuarantineCause.NEW, clock), clock);
		}
		else {
			this.pause.accept(PROBATION);
			this.hasWaited = true;
		}
	}

	/** Returns the incarnation of a store without records. A new store votes at once. */
	private Incarnation first(QuarantineCause cause, Clock clock) {
		return (cause == QuarantineCause.NEW) ? new Incarnation(clock.micros(), 0, 0, cause)
				: this.rules.next(cause, 0, clock.micros());
	}

	private void begin(@Nullable String version, Incarnation next, Clock clock) {
		if (write(version, StoredMarker.first(next, clock.name()))) {
			this.messages.accept(new Message(Incarnation.CHANNEL, Incarnation.BORN));
		}
	}

	private boolean write(@Nullable String version, StoredMarker marker) {
		return RecordStoreAccess.writeOne(this.store, new Write(RecordStore.MARKER, version, marker.text()));
	}

	/**
	 * Returns the time on which the rules decide. A clock that is ahead must not end a
	 * quarantine that another clock has begun, and a clock that is behind must not renew
	 * it.
	 */
	private long now(StoredMarker marker, Clock clock) {
		long start = marker.incarnation().startedAt();
		long end = marker.incarnation().quarantineEnd();
		if (!marker.isOpen() && marker.clock().equals(clock.name())) {
			return clock.micros();
		}
		long atLeast = (marker.isOpen() || this.stopwatch.isSurelyOver(start, end, clock)) ? end
				: start + this.stopwatch.microsUnchanged(RecordStore.MARKER, Long.toString(start));
		return (atLeast >= end) ? Math.max(clock.micros(), end) : atLeast;
	}

	/**
	 * Returns the last marker with an estimate of the time, or {@code null} if the store
	 * is not known to vote.
	 */
	@Nullable ObservedMarker guess() {
		ObservedMarker observed = this.last;
		if (observed == null || !this.isTrusted || !observed.marker().isOpen()) {
			return null;
		}
		Clock clock = this.stopwatch.later(observed.clock(), this.answeredAtNanos);
		return new ObservedMarker(observed.marker(), observed.version(), clock, now(observed.marker(), clock));
	}

	/**
	 * Returns whether the marker was seen so recently that no restore can have followed.
	 */
	boolean isFresh() {
		return this.isTrusted && this.stopwatch.nanos() - this.askedAtNanos < FRESH.toNanos();
	}

	/** Notes that this instance has changed the lease time in the marker. */
	void note(StoredMarker marker, String version) {
		ObservedMarker former = this.last;
		if (former != null && former.marker().incarnation().startedAt() == marker.incarnation().startedAt()) {
			this.last = new ObservedMarker(marker, version, former.clock(), former.nowMicros());
		}
	}

	/** Forgets what may have changed while the store could not be reached. */
	void distrust() {
		this.isTrusted = false;
		this.hasWaited = false;
	}

}
