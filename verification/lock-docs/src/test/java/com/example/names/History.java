package com.example.names;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

import com.example.names.Reporter.Kind;
import io.quorumlock.testkit.junit.RealTime;

/** What the instances have reported in one situation, and what is wrong with it. */
@RealTime
final class History {

	private final List<Event> events = new ArrayList<>();

	private final List<String> violations = new ArrayList<>();

	private final List<String> times = new ArrayList<>();

	private Predicate<Event> isExcused = (event) -> false;

	/** Records a line of a {@link Reporter}, and returns whether the line was one. */
	synchronized boolean read(String instance, String line) {
		if (!line.startsWith(Reporter.PREFIX)) {
			return false;
		}
		String[] words = line.split(" ", 5);
		return this.events.add(new Event(instance, Kind.valueOf(words[1]), Long.parseLong(words[2]),
				Long.parseLong(words[3]), words[4]));
	}

	synchronized void violation(String description) {
		this.violations.add(description);
	}

	/** Notes how long it has taken until now. */
	synchronized void measured(String what, long since) {
		this.times.add(String.format(Locale.ROOT, "%s after %.1f s", what, (System.nanoTime() - since) / 1e9));
	}

	/** Accepts the failures and the losses of a period, but never two holders. */
	synchronized void excuse(long begin, long end) {
		this.isExcused = this.isExcused.or((event) -> event.end() >= begin && event.begin() <= end);
	}

	synchronized void excuseRolesFrom(long begin) {
		this.isExcused = this.isExcused
			.or((event) -> (event.kind() == Kind.GRANTED_ROLE || event.kind() == Kind.LOST_ROLE)
					&& event.begin() >= begin);
	}

	synchronized boolean hasLeader() {
		return all(Kind.GRANTED_ROLE).size() > all(Kind.LOST_ROLE).size();
	}

	synchronized String summary() {
		List<String> parts = new ArrayList<>(this.times);
		parts.add(String.format(Locale.ROOT,
				"%d calls, %d with two holders, %d failed, at most %.1f s without a lock, %d locks and %d roles lost",
				all(Kind.CALL).size(), overlappingCalls().size(), unexcused(Kind.FAILED_CALL).size(),
				longestGap() / 1e9, unexcused(Kind.LOST_LOCK).size(), unexcused(Kind.LOST_ROLE).size()));
		return String.join(", ", parts);
	}

	synchronized List<String> violations() {
		List<String> all = new ArrayList<>(this.violations);
		describe("Calls that overlapped another one", overlappingCalls(), all);
		describe("Calls whose token did not rise", calls((former, call) -> call.token() <= former.token()), all);
		describe("Calls that failed", unexcused(Kind.FAILED_CALL), all);
		describe("Held locks that were lost", unexcused(Kind.LOST_LOCK), all);
		describe("Roles that were lost", unexcused(Kind.LOST_ROLE), all);
		// The first grant is the election, and a further one means that the role has
		// moved
		describe("Further leaders", unexcused(Kind.GRANTED_ROLE).stream().skip(1).toList(), all);
		if (all(Kind.CALL).isEmpty()) {
			all.add("No call has succeeded");
		}
		return all;
	}

	private static void describe(String what, List<Event> events, List<String> descriptions) {
		if (!events.isEmpty()) {
			descriptions.add(what + ": " + events.size() + ", first on " + events.get(0).instance() + " ("
					+ events.get(0).details() + ")");
		}
	}

	private List<Event> overlappingCalls() {
		return calls((former, call) -> call.begin() < former.end());
	}

	/** Returns the calls that stand in a relation to the former call for their order. */
	private List<Event> calls(BiPredicate<Event, Event> relation) {
		Map<String, Event> latest = new HashMap<>();
		List<Event> found = new ArrayList<>();
		for (Event call : all(Kind.CALL)) {
			Event former = latest.put(call.order(), call);
			if (former != null && relation.test(former, call)) {
				found.add(call);
			}
		}
		return found;
	}

	private long longestGap() {
		List<Event> calls = all(Kind.CALL);
		long longest = 0;
		for (int i = 1; i < calls.size(); i++) {
			longest = Math.max(longest, calls.get(i).begin() - calls.get(i - 1).end());
		}
		return longest;
	}

	private List<Event> unexcused(Kind kind) {
		return all(kind).stream().filter(this.isExcused.negate()).toList();
	}

	private List<Event> all(Kind kind) {
		return this.events.stream()
			.filter((event) -> event.kind() == kind)
			.sorted(Comparator.comparingLong(Event::begin))
			.toList();
	}

	/** The details of a call are its order and its token. */
	private record Event(String instance, Kind kind, long begin, long end, String details) {

		String order() {
			return this.details.substring(0, this.details.indexOf(' '));
		}

		long token() {
			return Long.parseLong(this.details.substring(this.details.indexOf(' ') + 1));
		}

	}

}
