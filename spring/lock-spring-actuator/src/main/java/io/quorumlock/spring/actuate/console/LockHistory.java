package io.quorumlock.spring.actuate.console;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.LockName;
import io.quorumlock.election.LeaderChanged;
import io.quorumlock.event.LeaseEvent;
import io.quorumlock.event.LockEvent;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.spring.schedule.run.JobCoordinator;

import org.springframework.context.event.EventListener;

/**
 * Remembers recent waits, holds, lost leases and leaders for the console. When one
 * instance asks, the other instances send it their own events through the store. A
 * database other than PostgreSQL cannot relay messages, so each instance then knows only
 * its own history. Thread-safe.
 */
public final class LockHistory {

	/** Waits and holds that are shorter than this are not recorded. */
	private static final Duration SHORTEST = Duration.ofMillis(10);

	private static final Duration PAUSE = Duration.ofSeconds(1);

	/**
	 * The size limit of an answer in bytes. PostgreSQL relays only messages of less than
	 * 8000 bytes.
	 */
	private static final int MAX_ANSWER_LENGTH = 6000;

	private static final String QUESTION = "tell";

	private final LockEngine engine;

	private final String channel;

	private final Map<HistoryEvent.Kind, Map<String, HistoryEvent>> events = new ConcurrentHashMap<>();

	/**
	 * The lock names that belong to jobs. The value says whether the latest request for
	 * the name came from an instance that stands by.
	 */
	private final Map<String, Boolean> jobs = new ConcurrentHashMap<>();

	private volatile Instant askedAt = Instant.MIN;

	private volatile Instant toldAt = Instant.MIN;

	public LockHistory(LockEngine engine) {
		this.engine = engine;
		this.channel = "history:" + engine.settings().namespace();
		engine.monitor().listen(this::onEvent);
		engine.coordination().channels().listen(this.channel, this::heard);
	}

	private void onEvent(LockEvent event) {
		if (event instanceof LeaseEvent.Requested requested) {
			requested(requested.lock());
		}
		else if (event instanceof LeaseEvent.Acquired acquired) {
			record(HistoryEvent.Kind.WAITED, acquired.lock(), acquired.waited(), "");
		}
		else if (event instanceof LeaseEvent.Refused refused) {
			record(HistoryEvent.Kind.WAITED, refused.lock(), refused.waited(), "");
		}
		else if (event instanceof LeaseEvent.Released released) {
			record(HistoryEvent.Kind.HELD, released.lock(), released.held(), "");
		}
		else if (event instanceof LeaseEvent.Lost lost) {
			record(HistoryEvent.Kind.HELD, lost.lock(), lost.held(), HistoryEvent.UNTIL_THE_NEXT);
			add(new HistoryEvent(HistoryEvent.Kind.LOST, self(), now(), Duration.ZERO, lost.lock().toString(),
					lost.cause().phrase(lost.detail())));
		}
	}

	/**
	 * Records whether a lock belongs to a job. This runs on the caller's thread, which
	 * tells whether the caller stands by. Other locks that a job takes while it runs do
	 * not count as the job's lock.
	 */
	private void requested(LockName lock) {
		if (JobCoordinator.isStandingBy()) {
			this.jobs.put(lock.name(), true);
		}
		else if (this.jobs.containsKey(lock.name())) {
			this.jobs.put(lock.name(), false);
		}
	}

	/**
	 * Returns whether the callers that wait for a lock only stand by, in case its holder
	 * does not finish a scheduled run. Such waits are not contention.
	 */
	private boolean isStoodByFor(LockName lock) {
		return this.jobs.getOrDefault(lock.name(), false);
	}

	boolean isOfJob(LockName lock) {
		return this.jobs.containsKey(lock.name());
	}

	private void record(HistoryEvent.Kind kind, LockName lock, Duration duration, String detail) {
		if (duration.compareTo(SHORTEST) >= 0 && !(kind == HistoryEvent.Kind.WAITED && isStoodByFor(lock))) {
			Instant begin = now().minus(duration);
			HistoryEvent.subjects(lock)
				.forEach((subject) -> add(new HistoryEvent(kind, self(), begin, duration, subject, detail)));
		}
	}

	@EventListener
	public void onEvent(LeaderChanged event) {
		add(HistoryEvent.term(event.role(), event.instanceId(), event.term()));
	}

	private void add(HistoryEvent event) {
		Map<String, HistoryEvent> known = known(event.kind());
		Instant oldest = now().minus(event.kind().memory);
		known.merge(event.key(), event,
				(before, after) -> (before.end().isBefore(oldest) || after.duration().compareTo(before.duration()) > 0)
						? after : before);
		if (known.size() > event.kind().most) {
			known.values()
				.stream()
				.min(Comparator.comparing((HistoryEvent each) -> !each.end().isBefore(oldest))
					.thenComparing(event.kind().order))
				.ifPresent((least) -> known.remove(least.key(), least));
		}
	}

	private Map<String, HistoryEvent> known(HistoryEvent.Kind kind) {
		return this.events.computeIfAbsent(kind, (key) -> new ConcurrentHashMap<>());
	}

	/** Asks the other instances for their events. The answers arrive asynchronously. */
	void ask() {
		if (this.askedAt.isBefore(now().minus(PAUSE))) {
			this.askedAt = now();
			this.engine.coordination().channels().announce(this.channel, QUESTION);
		}
	}

	/**
	 * Handles a question or an answer. This runs on the engine's thread, once for each
	 * node that relays the message.
	 */
	private void heard(String text) {
		if (!text.equals(QUESTION)) {
			text.lines().map(HistoryEvent::read).filter(Objects::nonNull).forEach(this::add);
		}
		else if (this.toldAt.isBefore(now().minus(PAUSE.dividedBy(2)))) {
			String answer = answer(this.toldAt);
			this.toldAt = now();
			if (!answer.isEmpty()) {
				this.engine.coordination().channels().announce(this.channel, answer);
			}
		}
	}

	private String answer(Instant lastAnswer) {
		StringBuilder lines = new StringBuilder();
		int length = 0;
		for (HistoryEvent.Kind kind : HistoryEvent.Kind.values()) {
			for (HistoryEvent event : latest(kind)) {
				// Older holds were part of an earlier answer
				boolean isNews = kind != HistoryEvent.Kind.HELD || event.end().isAfter(lastAnswer);
				if (isNews && event.instance().equals(self())) {
					String line = event.text() + "\n";
					length += line.getBytes(StandardCharsets.UTF_8).length;
					if (length >= MAX_ANSWER_LENGTH) {
						return lines.toString();
					}
					lines.append(line);
				}
			}
		}
		return lines.toString();
	}

	/**
	 * Returns the events of a kind that are still recent. Waits are sorted longest first,
	 * and all other kinds latest first.
	 */
	List<HistoryEvent> latest(HistoryEvent.Kind kind) {
		Instant oldest = now().minus(kind.memory);
		return known(kind).values()
			.stream()
			.filter((event) -> !event.end().isBefore(oldest))
			.sorted(kind.order.reversed())
			.toList();
	}

	private String self() {
		return this.engine.settings().instanceId();
	}

	private Instant now() {
		return this.engine.ticker().now().truncatedTo(ChronoUnit.MILLIS);
	}

}
