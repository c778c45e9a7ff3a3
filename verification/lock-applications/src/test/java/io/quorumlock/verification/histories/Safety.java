package io.quorumlock.verification.histories;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.quorumlock.verification.histories.Event.Kind;

/**
 * Checks that no two instances held a lock or role at once, that no reader ran beside a
 * writer, and that tokens rose.
 */
final class Safety {

	static final String TWO_HOLDERS = "Two holders";

	static final String FALLING_TOKEN = "A token did not rise";

	private Safety() {
	}

	/** Returns a sentence for each violation. The events may come in any order. */
	static List<String> violations(List<Event> events) {
		List<String> violations = new ArrayList<>();
		Map<Event, Long> ofReaders = new LinkedHashMap<>();
		Map<String, List<Event>> byLock = events.stream()
			.sorted(Comparator.comparingLong(Event::time))
			.collect(Collectors.groupingBy(Event::lock, TreeMap::new, Collectors.toList()));
		for (List<Event> ofOneLock : byLock.values()) {
			if (ofOneLock.get(0).isOfReader()) {
				ofReaders.putAll(ends(ofOneLock));
			}
			else {
				checkHolds(ofOneLock, violations);
				checkGrants(ofOneLock, violations);
			}
		}
		ends(byLock.getOrDefault(Event.WRITING, List.of()))
			.forEach((writer, written) -> ofReaders.forEach((reader, read) -> {
				if (reader.time() < written && writer.time() < read) {
					violations.add(describe(TWO_HOLDERS, writer, reader));
				}
			}));
		return violations;
	}

	/**
	 * Returns for each grant of one lock until when it was surely held, which is when the
	 * lease was last seen to be valid.
	 */
	private static Map<Event, Long> ends(List<Event> events) {
		Map<String, Event> latestGrants = new HashMap<>();
		Map<Event, Long> ends = new HashMap<>();
		for (Event event : events) {
			Event grant = latestGrants.get(event.instance());
			if (event.kind() == Kind.GRANTED) {
				latestGrants.put(event.instance(), event);
			}
			else if (event.kind() == Kind.HELD && grant != null && grant.token() == event.token()) {
				ends.put(grant, event.time());
			}
		}
		return ends;
	}

	private static void checkHolds(List<Event> events, List<String> violations) {
		Map<Event, Long> ends = ends(events);
		Event longest = null;
		Event previous = null;
		for (Event grant : events.stream().filter(ends::containsKey).toList()) {
			if (longest != null && grant.time() < ends.get(longest)) {
				violations.add(describe(TWO_HOLDERS, longest, grant));
			}
			else if (previous != null && grant.token() <= previous.token()) {
				violations.add(describe(FALLING_TOKEN, previous, grant));
			}
			if (longest == null || ends.get(grant) > ends.get(longest)) {
				longest = grant;
			}
			previous = grant;
		}
	}

	/**
	 * Even a lease that was never seen to be valid must outrank those before its call.
	 */
	private static void checkGrants(List<Event> events, List<String> violations) {
		TreeMap<Long, Event> highestByTime = new TreeMap<>();
		for (Event grant : events.stream().filter((event) -> event.kind() == Kind.GRANTED).toList()) {
			Map.Entry<Long, Event> before = highestByTime.lowerEntry(grant.detail());
			if (before != null && grant.token() <= before.getValue().token()) {
				String violation = describe(FALLING_TOKEN, before.getValue(), grant);
				if (!violations.contains(violation)) {
					violations.add(violation);
				}
			}
			if (highestByTime.isEmpty() || grant.token() > highestByTime.lastEntry().getValue().token()) {
				highestByTime.put(grant.time(), grant);
			}
		}
	}

	private static String describe(String what, Event first, Event second) {
		return "%s: '%s' went to %s with token %d, and then to %s with token %d".formatted(what, first.lock(),
				first.instance(), first.token(), second.instance(), second.token());
	}

}
