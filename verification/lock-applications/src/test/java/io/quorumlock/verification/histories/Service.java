package io.quorumlock.verification.histories;

import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

import io.quorumlock.verification.histories.Event.Kind;

/**
 * How well the instances were served during a history.
 *
 * @param shares how often each instance got the lock with which all take turns
 * @param evenness the smallest share divided by the largest, among the instances that ran
 * undisturbed all the time, and in the times in which all had the same chance; one if
 * there are too few grants to tell
 * @param failedCalls how many calls got no lock, except those for the long-held lock
 * @param lostLeases how many leases and roles ended before they were given up
 * @param withoutLock the longest time in which no instance got even a free lock
 * @param withoutLeader the longest time in which no instance had the common role
 * @param warmUp the longest time from the start of an instance until it had both a full
 * lease and a role that nobody else wants
 */
record Service(Map<String, Long> shares, double evenness, long failedCalls, long lostLeases, Duration withoutLock,
		Duration withoutLeader, Duration warmUp) {

	private static final int ENOUGH_GRANTS = 20;

	/** Evaluates the events between two times. */
	static Service of(List<Event> all, long from, long until, Duration leaseTime, LongPredicate isFairAt) {
		List<Event> events = all.stream()
			.filter((event) -> event.time() >= from && event.time() <= until && !event.isOfReadWriteLock())
			.sorted(Comparator.comparingLong(Event::time))
			.toList();
		Map<String, Long> shares = new TreeMap<>();
		all.stream()
			.filter((event) -> event.kind() == Kind.STARTED)
			.forEach((event) -> shares.put(event.instance(), 0L));
		all.stream()
			.filter((event) -> event.kind() == Kind.ENDED && event.time() < from)
			.forEach((event) -> shares.remove(event.instance()));
		events.stream()
			.filter((event) -> event.is(Kind.GRANTED, Event.HOT))
			.forEach((event) -> shares.merge(event.instance(), 1L, Long::sum));
		return new Service(shares, evenness(shares.keySet(), events, isFairAt),
				events.stream()
					.filter((event) -> event.kind() == Kind.FAILED && !event.lock().equals(Event.LONG))
					.count(),
				events.stream().filter((event) -> event.kind() == Kind.LOST).count(),
				longestGap(events, from, until, (event) -> event.is(Kind.GRANTED, Event.OWN_LOCK + event.instance())),
				longestGap(events, from, until, (event) -> event.is(Kind.HELD, Event.ROLE)),
				events.stream()
					.filter((event) -> event.kind() == Kind.STARTED)
					.map((start) -> warmUp(events, start, until, leaseTime))
					.max(Comparator.naturalOrder())
					.orElse(Duration.ZERO));
	}

	private static double evenness(Set<String> instances, List<Event> events, LongPredicate isFairAt) {
		Map<String, Long> steady = new HashMap<>();
		instances.forEach((instance) -> steady.put(instance, 0L));
		events.stream()
			.filter((event) -> event.is(Kind.GRANTED, Event.HOT) && isFairAt.test(event.time()))
			.forEach((event) -> steady.merge(event.instance(), 1L, Long::sum));
		Set<Kind> changes = EnumSet.of(Kind.STARTED, Kind.DISTURBED, Kind.ENDED);
		events.stream().filter((event) -> changes.contains(event.kind())).map(Event::instance).forEach(steady::remove);
		LongSummaryStatistics grants = steady.values().stream().mapToLong(Long::longValue).summaryStatistics();
		return (grants.getMax() < ENOUGH_GRANTS) ? 1 : (double) grants.getMin() / grants.getMax();
	}

	private static Duration longestGap(List<Event> events, long from, long until, Predicate<Event> sign) {
		long longest = 0;
		long last = from;
		for (Event event : events.stream().filter(sign).toList()) {
			longest = Math.max(longest, event.time() - last);
			last = event.time();
		}
		return Duration.ofNanos(Math.max(longest, until - last));
	}

	private static Duration warmUp(List<Event> events, Event start, long until, Duration leaseTime) {
		String name = start.instance();
		List<Event> own = events.stream().filter((event) -> event.instance().equals(name)).toList();
		long end = first(own, until, (event) -> event.kind() == Kind.ENDED);
		long lease = first(own, end,
				(event) -> event.is(Kind.HELD, Event.OWN_LOCK + name) && event.detail() > leaseTime.toNanos() / 2);
		long role = first(own, end, (event) -> event.is(Kind.HELD, Event.OWN_ROLE + name));
		return Duration.ofNanos(Math.max(lease, role) - start.time());
	}

	private static long first(List<Event> events, long otherwise, Predicate<Event> wanted) {
		return events.stream().filter(wanted).mapToLong(Event::time).findFirst().orElse(otherwise);
	}

	@Override
	public String toString() {
		return String.format(Locale.ROOT,
				"%d failed calls, %d lost leases, %.1f s without a lock, %.1f s without a leader, "
						+ "%.1f s of warm-up, evenness %.2f, shares %s",
				this.failedCalls, this.lostLeases, this.withoutLock.toMillis() / 1e3,
				this.withoutLeader.toMillis() / 1e3, this.warmUp.toMillis() / 1e3, this.evenness, this.shares);
	}

}
