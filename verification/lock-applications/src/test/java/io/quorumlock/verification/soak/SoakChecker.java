package io.quorumlock.verification.soak;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.quorumlock.verification.soak.Violation.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Finds the violations in the observations of all instances, which it has to get in the
 * order of their times. It knows nothing of the faults, so no fault excuses anything.
 */
final class SoakChecker {

	/** How long the job or the role may be without work. */
	static final Duration LONGEST_STANDSTILL = Duration.ofMinutes(2);

	/** How long after a refusal the call that has won may report its lock. */
	static final Duration LONGEST_REPORT = Duration.ofSeconds(30);

	private final Map<String, LockHistory> locks = new HashMap<>();

	/** The refusals for which no holder is known yet. */
	private final List<Observation> refusals = new ArrayList<>();

	private final Map<Long, Observation> runs = new HashMap<>();

	/** When each lock that must never rest was last held. */
	private final Map<String, Long> heldAt = new HashMap<>();

	private final Consumer<Violation> violations;

	SoakChecker(Consumer<Violation> violations) {
		this.violations = violations;
	}

	/** Requires that a lock or a role is held again and again from a time on. */
	void expectWork(String lock, long time) {
		this.heldAt.put(lock, time);
	}

	void check(Observation seen) {
		checkWaitsUntil(seen.time());
		LockHistory lock = this.locks.computeIfAbsent(seen.lock(), (name) -> new LockHistory());
		switch (seen.kind()) {
			case GRANTED -> checkGrant(seen, lock);
			case HELD -> checkHolder(seen, lock);
			case LOST ->
				report(seen.lock().equals(Observation.ROLE) ? Kind.LOST_ROLE : Kind.LOST_LOCK, seen, seen.note());
			case RELEASED -> {
				lock.unreleased--;
				lock.releasedAt = seen.time();
			}
			case REFUSED -> {
				if (lock.unreleased == 0 && lock.releasedAt < seen.value()) {
					this.refusals.add(seen);
				}
			}
			case READ -> checkRead(seen, lock.save);
			case SAVED -> lock.save = (lock.save == null || seen.value() > lock.save.value()) ? seen : lock.save;
			case RAN -> checkRun(seen);
			case CALL_FAILED -> report(Kind.FAILED_CALL, seen, seen.note());
			case READ_FAILED -> report(Kind.FAILED_READ, seen, seen.note());
			case SAVE_FAILED -> report(Kind.FAILED_SAVE, seen, seen.note());
			case ALIVE -> {
			}
		}
	}

	/** Reports the refusals that are still unexplained after all calls have ended. */
	void finish() {
		this.refusals.forEach(this::reportRefusal);
		this.refusals.clear();
	}

	private void checkWaitsUntil(long time) {
		while (!this.refusals.isEmpty() && time - this.refusals.get(0).time() > LONGEST_REPORT.toNanos()) {
			reportRefusal(this.refusals.remove(0));
		}
		for (Map.Entry<String, Long> lock : this.heldAt.entrySet()) {
			if (time - lock.getValue() > LONGEST_STANDSTILL.toNanos()) {
				this.violations.accept(new Violation(time, Kind.STANDSTILL,
						"Nobody has held '%s' for %d s".formatted(lock.getKey(), LONGEST_STANDSTILL.toSeconds())));
				lock.setValue(time);
			}
		}
	}

	private void checkGrant(Observation grant, LockHistory lock) {
		Observation former = lock.grant;
		if (former != null && grant.token() <= former.token()) {
			report(Kind.FALLEN_TOKEN, grant, "The former holder was " + describe(former, grant));
		}
		lock.grant = grant;
		lock.unreleased++;
		this.refusals.removeIf((refusal) -> refusal.lock().equals(grant.lock()) && grant.value() <= refusal.time());
	}

	private void checkHolder(Observation held, LockHistory lock) {
		Observation latest = lock.grant;
		if (latest != null && (latest.token() != held.token() || !latest.instance().equals(held.instance()))) {
			report(Kind.TWO_HOLDERS, held, "The lease is still held, but the lock went to " + describe(latest, held));
		}
		this.heldAt.replace(held.lock(), held.time());
	}

	private void checkRead(Observation read, @Nullable Observation save) {
		if (save != null && read.value() < save.value()) {
			report(Kind.STALE_READ, read,
					"It has read %s, but %d was confirmed to %s".formatted(
							(read.value() == Observation.NOTHING) ? "nothing" : read.value(), save.value(),
							describe(save, read)));
		}
	}

	private void checkRun(Observation run) {
		Observation former = this.runs.put(run.value(), run);
		if (former != null) {
			report(Kind.REPEATED_RUN, run,
					"The run for " + Instant.ofEpochSecond(run.value()) + " was made by " + describe(former, run));
		}
	}

	private void reportRefusal(Observation refusal) {
		report(Kind.FREE_LOCK_REFUSED, refusal, "Nobody held the lock, and no call beside this one has got it");
	}

	private void report(Kind kind, Observation seen, String reason) {
		String token = (seen.token() != 0) ? " with token " + seen.token() : "";
		this.violations.accept(
				new Violation(seen.time(), kind, seen.instance() + ", '" + seen.lock() + "'" + token + ": " + reason));
	}

	private static String describe(Observation earlier, Observation now) {
		return "%s with token %d, %d ms earlier".formatted(earlier.instance(), earlier.token(),
				Duration.ofNanos(now.time() - earlier.time()).toMillis());
	}

	private static final class LockHistory {

		/** The latest grant. */
		private @Nullable Observation grant;

		/** The confirmed save with the highest value. */
		private @Nullable Observation save;

		private int unreleased;

		private long releasedAt = Long.MIN_VALUE;

	}

}
