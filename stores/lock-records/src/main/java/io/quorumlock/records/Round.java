package io.quorumlock.records;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Decision;
import io.quorumlock.node.Decision.Message;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import io.quorumlock.node.worker.Request;
import io.quorumlock.records.RecordStore.Stored;
import io.quorumlock.records.RecordStore.Write;
import io.quorumlock.records.RecordStore.Written;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests that share their reads and writes. Each attempt decides on a
 * {@link View}, first writes the mark and the sessions, then writes the names, and
 * finally confirms the mark. Requests whose writes were refused are decided again.
 */
final class Round {

	/** The largest record of a name. Only saved texts can make a record that large. */
	static final int MAX_RECORD_BYTES = 512 * 1024;

	/**
	 * After this many attempts, a lease no longer tries to enter the queue of a taken
	 * name. It asks again later anyway, and the holder's release gets its turn.
	 */
	private static final int TRIES_TO_ENQUEUE = 3;

	/**
	 * After this many attempts without an answer, the round ends if it has taken long.
	 */
	private static final int MIN_TRIES = 8;

	private static final int MAX_TRIES = 50;

	/** How long conflicts may hold up the worker, for which renewals may be waiting. */
	private static final Duration PATIENCE = Duration.ofSeconds(1);

	private final Records records;

	private final NameWrites names;

	private final List<Request> open;

	private final long connection;

	private int attempts;

	Round(Records records, NameWrites names, List<Request> requests, long connection) {
		this.records = records;
		this.names = names;
		this.open = new ArrayList<>(requests);
		this.connection = connection;
	}

	/** Adds the keys of the records that an operation always needs. */
	static void addKeys(Operation operation, Set<String> keys) {
		String name = operation.name();
		SessionId session = operation.session();
		if (name != null) {
			keys.add(Keys.of(name));
		}
		if (session != null) {
			keys.add(Keys.of(session));
		}
	}

	void run() {
		View guess = guess();
		View view = (guess != null) ? attempt(guess, true) : null;
		long giveUpAt = this.records.stopwatch().nanos() + PATIENCE.toNanos();
		int tries = 0;
		while (hasOpenRequests()
				&& tries++ < ((this.records.stopwatch().nanos() - giveUpAt < 0) ? MAX_TRIES : MIN_TRIES)) {
			view = attempt((view != null) ? view : this.records.read(keysOf(this.open)), false);
			tries = this.open.stream().allMatch(Request::isOpen) ? tries : 0;
		}
		this.open.forEach(
				(request) -> request.answer(new Answer.Failed("gave up after repeated conflicts; repeat the call")));
	}

	private boolean hasOpenRequests() {
		this.open.removeIf((request) -> !request.isOpen());
		return !this.open.isEmpty();
	}

	private static Set<String> keysOf(List<Request> requests) {
		Set<String> keys = new LinkedHashSet<>();
		requests.forEach((request) -> addKeys(request.operation(), keys));
		return keys;
	}

	/**
	 * Returns a view of what this instance remembers, or {@code null} if the records have
	 * to be read. The view lacks the names that are likely to have changed.
	 */
	private @Nullable View guess() {
		Epoch epoch = this.records.marks().guess();
		if (epoch == null || this.open.stream().anyMatch((request) -> request.operation().name() == null)) {
			return null;
		}
		Memory memory = this.records.memory();
		View view = new View(this.records, epoch);
		Set<String> keys = keysOf(this.open);
		keys.stream()
			.filter((key) -> key.startsWith(Keys.SESSIONS))
			.forEach((key) -> view.add(key, memory.recall(key)));
		try {
			for (String key : keys) {
				Stored stored = memory.recall(key);
				if (key.startsWith(Keys.SESSIONS)) {
					SessionRecord session = this.records.rules().living(Keys.sessionOf(key), view);
					if (session == null || session.connection() != this.connection) {
						return null;
					}
				}
				else if (memory.canGuess(key) && (stored == null || isFreeOrOwn(key, stored, keys))) {
					view.add(key, stored);
				}
			}
			return view;
		}
		catch (UnreadableRecordException ex) {
			return null;
		}
	}

	private static boolean isFreeOrOwn(String key, Stored stored, Set<String> ownKeys) {
		NameRecord.Grant grant = StoredName.of(key, stored.text()).record().grant();
		return grant == null || ownKeys.contains(Keys.of(grant.session()));
	}

	/**
	 * Decides on the open requests, and answers those whose decisions were stored.
	 * @param isGuess whether the view was remembered instead of read. A decision then
	 * counts only if it changes its name, because only the write proves the guess
	 * @return a view for the requests that are still open, if one has been read
	 */
	private @Nullable View attempt(View view, boolean isGuess) {
		this.attempts++;
		Map<Request, Decision> decisions = new LinkedHashMap<>();
		for (Request request : this.open) {
			String name = request.operation().name();
			if (name == null || view.has(Keys.of(name))) {
				decisions.put(request, decide(request.operation(), view));
			}
		}
		if (view.isOutdated() || !writeMarkAndSessions(view)) {
			return null;
		}
		Map<String, Write> writes = writesOfNames(view, decisions);
		Predicate<@Nullable String> needsNoWrite = (name) -> name == null || !(isGuess || writes.containsKey(name));
		answer(decisions, needsNoWrite);
		return writes.isEmpty() ? null : writeNames(view, writes, decisions);
	}

	private Decision decide(Operation operation, View view) {
		try {
			Decision decision = this.records.rules().decide(operation, this.connection, view);
			if (operation instanceof Operation.SaveText save && decision.name() != null
					&& new StoredName(save.name(), decision.name()).text(view.nowMillis())
						.length() > MAX_RECORD_BYTES) {
				return refusal("the texts that are saved with this lock would exceed 512 KiB; use fewer checkpoints, "
						+ "or a shorter retention");
			}
			if (decision.answer() instanceof Answer.Taken && this.attempts > TRIES_TO_ENQUEUE) {
				return unchanged(decision.answer());
			}
			view.apply(operation, decision);
			return decision;
		}
		catch (UnreadableRecordException ex) {
			return refusal(ex.reason());
		}
	}

	private static Decision refusal(String reason) {
		return unchanged(new Answer.Failed("refused: " + reason));
	}

	private static Decision unchanged(Answer answer) {
		return new Decision(answer, null, null, null, null, null, List.of());
	}

	/**
	 * Stores the changes that are not about names. This includes deleting the sessions
	 * that were taken for expired, so that they cannot be renewed afterwards.
	 * @return whether all writes on which the decisions depend were made
	 */
	private boolean writeMarkAndSessions(View view) {
		List<Write> expired = view.deletionsOfExpiredSessions();
		List<Write> writes = view.writesOfMarkAndSessions();
		writes.addAll(expired);
		Set<String> made = this.records.write(writes);
		if (expired.stream().anyMatch((write) -> made.contains(write.key()))) {
			this.records.messages().add(new Message(Incarnation.CHANNEL, Incarnation.SESSION_EXPIRED));
		}
		// All renewals would contend for the notes, which the next renewal writes anyway
		return writes.stream()
			.allMatch((write) -> made.contains(write.key())
					|| (write.key().equals(RecordStore.MARK) && !view.hasChangedIncarnation()));
	}

	private Map<String, Write> writesOfNames(View view, Map<Request, Decision> decisions) {
		Map<String, Write> writes = new LinkedHashMap<>();
		view.changedNames().forEach((name, next) -> {
			if (!isAsGood(view.storedName(name), next)) {
				writes.put(name, view.writeName(name, next));
			}
		});
		decisions.forEach((request, decision) -> {
			String name = request.operation().name();
			if (name != null && mustBeDurable(request.operation(), decision.answer())) {
				writes.computeIfAbsent(name, (ignored) -> view.writeName(name, view.name(name)));
			}
		});
		return writes;
	}

	/**
	 * Returns whether an answer needs a write even if the record has it already. A single
	 * server may show a write that a crash can still take back.
	 */
	private static boolean mustBeDurable(Operation operation, Answer answer) {
		return answer instanceof Answer.Granted
				|| (operation instanceof Operation.SaveText && answer instanceof Answer.Ok);
	}

	/** A waiter that only asks again must not make the holder's release start over. */
	private boolean isAsGood(NameRecord former, NameRecord next) {
		long slack = this.records.rules().fenceRetentionMillis() / 100;
		return Math.abs(next.queueKeptUntil() - former.queueKeptUntil()) <= slack
				&& former.equals(new NameRecord(next.highestToken(), next.grant(), next.keptUntil(), next.queue(),
						former.queueKeptUntil(), next.texts()));
	}

	private @Nullable View writeNames(View view, Map<String, Write> wanted, Map<Request, Decision> decisions) {
		Set<Write> fitting = new HashSet<>(this.records.fitting(List.copyOf(wanted.values())));
		Map<String, Write> writes = new LinkedHashMap<>(wanted);
		writes.values().retainAll(fitting);
		hasOpenRequests();
		Set<String> keys = keysOf(this.open);
		Set<String> unwritten = new LinkedHashSet<>(keys);
		fitting.forEach((write) -> unwritten.remove(write.key()));

		long askedAt = this.records.stopwatch().nanos();
		Written written = this.names.write(writes, view, Records.withMark(unwritten));
		keys.removeAll(written.versions().keySet());
		View after = null;
		if (written.after() != null) {
			after = this.records.viewOf(keys, written.after(), askedAt);
		}
		boolean isUnconfirmed = !written.isMarkConfirmed() && needsConfirmation(view, fitting);
		if (after == null && (isUnconfirmed || keys.stream().anyMatch(Round::isName))) {
			after = this.records.read(keys);
		}
		if (after == null || after.epoch().hasIncarnationOf(view.epoch())) {
			answer(decisions, (name) -> name != null && written.versions().containsKey(Keys.of(name)));
			return after;
		}
		return null;
	}

	/**
	 * Returns whether the mark has to be read again. Deleting records takes no time, so a
	 * recent mark does not vouch for a record that was missing.
	 */
	private boolean needsConfirmation(View view, Set<Write> writes) {
		return !this.records.marks().isFresh() || view.hasSeenEndedSession()
				|| writes.stream().anyMatch((write) -> write.version() == null);
	}

	private static boolean isName(String key) {
		return key.startsWith(Keys.NAMES);
	}

	private void answer(Map<Request, Decision> decisions, Predicate<@Nullable String> names) {
		decisions.forEach((request, decision) -> {
			if (request.isOpen() && names.test(request.operation().name())) {
				this.records.messages().addAll(decision.messages());
				request.answer(decision.answer());
			}
		});
	}

}
