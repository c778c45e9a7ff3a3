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
import io.quorumlock.quorum.LockEngine;
import io.quorumlock.spring.schedule.run.JobCoordinator;

import org.springframework.context.event.EventListener;

/**
 * Remembers recent waits, holds, lost leases and leaders for the console. When one
 * instance asks, the other instances send it their own notes through the store. A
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

	private final Map<Note.Kind, Map<String, Note>> notes = new ConcurrentHashMap<>();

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
		engine.listen(this.channel, this::heard);
	}

	private void onEvent(LockEvent event) {
		if (event instanceof LeaseEvent.Requested requested) {
			requested(requested.lock());
		}
		else if (event instanceof LeaseEvent.Acquired acquired) {
			note(Note.Kind.WAITED, acquired.lock(), acquired.waited(), "");
		}
		else if (event instanceof LeaseEvent.Refused refused) {
			note(Note.Kind.WAITED, refused.lock(), refused.waited(), "");
		}
		else if (event instanceof LeaseEvent.Released released) {
			note(Note.Kind.HELD, released.lock(), released.held(), "");
		}
		else if (event instanceof LeaseEvent.Lost lost) {
			note(Note.Kind.HELD, lost.lock(), lost.held(), Note.UNTIL_THE_NEXT);
			add(new Note(Note.Kind.LOST, self(), now(), Duration.ZERO, lost.lock().toString(), lost.cause().phrase()));
		}
	}

	/**
	 * Notes whether a lock belongs to a job. This runs on the caller's thread, which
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

	private void note(Note.Kind kind, LockName lock, Duration duration, String detail) {
		if (duration.compareTo(SHORTEST) >= 0 && !(kind == Note.Kind.WAITED && isStoodByFor(lock))) {
			Instant begin = now().minus(duration);
			Note.subjects(lock).forEach((subject) -> add(new Note(kind, self(), begin, duration, subject, detail)));
		}
	}

	/** Remembers a leader. */
	@EventListener
	public void onEvent(LeaderChanged event) {
		add(Note.term(event.role(), event.instanceId(), event.term()));
	}

	private void add(Note note) {
		Map<String, Note> known = known(note.kind());
		Instant oldest = now().minus(note.kind().memory);
		known.merge(note.key(), note,
				(before, after) -> (before.end().isBefore(oldest) || after.duration().compareTo(before.duration()) > 0)
						? after : before);
		if (known.size() > note.kind().most) {
			known.values()
				.stream()
				.min(Comparator.comparing((Note each) -> !each.end().isBefore(oldest)).thenComparing(note.kind().order))
				.ifPresent((least) -> known.remove(least.key(), least));
		}
	}

	private Map<String, Note> known(Note.Kind kind) {
		return this.notes.computeIfAbsent(kind, (key) -> new ConcurrentHashMap<>());
	}

	/** Asks the other instances for their notes. The answers arrive asynchronously. */
	void ask() {
		if (this.askedAt.isBefore(now().minus(PAUSE))) {
			this.askedAt = now();
			this.engine.announce(this.channel, QUESTION);
		}
	}

	/**
	 * Handles a question or an answer. This runs on the engine's thread, once for each
	 * node that relays the message.
	 */
	private void heard(String text) {
		if (!text.equals(QUESTION)) {
			text.lines().map(Note::read).filter(Objects::nonNull).forEach(this::add);
		}
		else if (this.toldAt.isBefore(now().minus(PAUSE.dividedBy(2)))) {
			String answer = answer(this.toldAt);
			this.toldAt = now();
			if (!answer.isEmpty()) {
				this.engine.announce(this.channel, answer);
			}
		}
	}

	private String answer(Instant lastAnswer) {
		StringBuilder lines = new StringBuilder();
		int length = 0;
		for (Note.Kind kind : Note.Kind.values()) {
			for (Note note : latest(kind)) {
				// Older holds were part of an earlier answer
				boolean isNews = kind != Note.Kind.HELD || note.end().isAfter(lastAnswer);
				if (isNews && note.instance().equals(self())) {
					String line = note.text() + "\n";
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
	 * Returns the notes of a kind that are still recent. Waits are sorted longest first,
	 * and all other kinds latest first.
	 */
	List<Note> latest(Note.Kind kind) {
		Instant oldest = now().minus(kind.memory);
		return known(kind).values()
			.stream()
			.filter((note) -> !note.end().isBefore(oldest))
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
