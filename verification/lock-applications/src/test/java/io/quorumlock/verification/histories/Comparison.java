package io.quorumlock.verification.histories;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/** Decides where one version served clearly worse than another in the same history. */
final class Comparison {

	/** What a busy machine may add to a time in one of two runs. */
	private static final Duration NOISE = Duration.ofSeconds(3);

	private Comparison() {
	}

	/** Returns the figures that are clearly worse, beyond what the allowance explains. */
	static Set<Figure> worse(Service subject, Service baseline, Allowance allowance) {
		Set<Figure> worse = EnumSet.noneOf(Figure.class);
		for (Figure figure : Figure.values()) {
			boolean isWorse = switch (figure) {
				case EVENNESS -> subject.evenness() < 0.6 * baseline.evenness();
				// An instance makes two kinds of calls, each of which may fail once a
				// second
				case FAILED_CALLS -> exceeds(subject.failedCalls(), baseline.failedCalls(),
						2 * subject.shares().size() * allowance.outage().plus(allowance.takeover()).toSeconds());
				case LOST_LEASES -> exceeds(subject.lostLeases(), baseline.lostLeases(), allowance.leases());
				case WITHOUT_LOCK -> exceeds(subject.withoutLock(), baseline.withoutLock(), allowance.outage());
				case WITHOUT_LEADER -> exceeds(subject.withoutLeader(), baseline.withoutLeader(),
						allowance.outage().plus(allowance.takeover()).plus(allowance.newcomer()));
				case WARM_UP ->
					exceeds(subject.warmUp(), baseline.warmUp(), allowance.outage().plus(allowance.newcomer()));
			};
			if (isWorse) {
				worse.add(figure);
			}
		}
		return worse;
	}

	private static boolean exceeds(long subject, long baseline, long allowed) {
		return subject > baseline + baseline / 2 + 2 + allowed;
	}

	private static boolean exceeds(Duration subject, Duration baseline, Duration allowed) {
		return subject.compareTo(baseline.plus(baseline.dividedBy(4)).plus(NOISE).plus(allowed)) > 0;
	}

	enum Figure {

		EVENNESS, FAILED_CALLS, LOST_LEASES, WITHOUT_LOCK, WITHOUT_LEADER, WARM_UP

	}

}
