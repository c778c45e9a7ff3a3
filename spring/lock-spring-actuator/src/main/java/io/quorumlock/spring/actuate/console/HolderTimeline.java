package io.quorumlock.spring.actuate.console;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import io.quorumlock.status.HeldLock;

/**
 * Draws the timeline of who held a lock in the last 30 seconds, including its current
 * holder.
 */
final class HolderTimeline {

	private final Instant now;

	private final Map<String, List<HistoryEvent>> past;

	private final Map<String, HeldLock> present = new HashMap<>();

	HolderTimeline(Instant now, List<HistoryEvent> held, List<HeldLock> locks) {
		this.now = now;
		this.past = held.stream()
			.sorted(Comparator.comparing(HistoryEvent::at))
			.collect(Collectors.groupingBy(HistoryEvent::subject));
		locks.forEach(
				(lock) -> HistoryEvent.subjects(lock.lock()).forEach((subject) -> this.present.put(subject, lock)));
	}

	String html(String subject, UnaryOperator<String> colors) {
		Timeline timeline = new Timeline(this.now.minus(HistoryEvent.Kind.HELD.memory), this.now);
		List<HistoryEvent> times = this.past.getOrDefault(subject, List.of());
		HeldLock held = this.present.get(subject);
		Instant last = Instant.MIN;
		for (int i = 0; i < times.size(); i++) {
			HistoryEvent time = times.get(i);
			Instant next = (i + 1 < times.size()) ? times.get(i + 1).at() : (held != null) ? held.askedAt() : this.now;
			boolean wasLost = time.detail().equals(HistoryEvent.UNTIL_THE_NEXT) && next.isAfter(time.at());
			last = (wasLost && next.isBefore(time.end())) ? next : time.end();
			timeline.add(time.instance(), colors.apply(time.instance()), time.at(), last);
		}
		if (held != null) {
			// The holder may have asked while another instance still held the lock, so
			// its bar must not start before the previous one ends
			timeline.add(held.holder(), colors.apply(held.holder()),
					held.askedAt().isAfter(last) ? held.askedAt() : last, this.now);
		}
		return timeline.html();
	}

}
