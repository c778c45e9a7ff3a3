package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.quorumlock.election.Candidate;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.election.term.LeaderGate;
import io.quorumlock.election.term.RoleContext;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.election.term.StepDownPlan;
import io.quorumlock.node.Mailbox;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the instances that campaign for a role, and decides which of them should lead.
 * <p>
 * Each candidate announces itself every ten seconds, and is forgotten after three missed
 * announcements. The list is only used for preferences: how long this instance lets
 * others try first, and to whom a leader hands the role. An incomplete list therefore
 * cannot cause two leaders.
 * <p>
 * An instance that gets no messages finds the candidates on the {@link CandidateBoard}.
 * Their entries are renewed less often, and count for longer.
 * <p>
 * The state changes on the engine's thread. Any thread may read it.
 */
final class CandidateTracker {

	/** The interval between two announcements of this instance. */
	private static final long PRESENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

	/** How long a candidate counts after its last announcement. */
	private static final long SILENCE_NANOS = 3 * PRESENCE_NANOS;

	/**
	 * If a candidate has a higher priority, this instance stands back as long as if it
	 * led this many roles.
	 */
	private static final int PRIORITY_WEIGHT = 4;

	/** How much longer an entry of the board counts than an announcement. */
	private static final long BOARD_DELAY_NANOS = Mailbox.NOTICE_LIFETIME.toNanos() - SILENCE_NANOS;

	private final RoleContext context;

	private final RoleChannel channel;

	private final RolesPerInstance counts;

	private final BooleanSupplier available;

	private final PriorityBackoff backoff;

	/** The other instances by their ids, including those that have withdrawn. */
	private final Map<String, Presence> present = new ConcurrentSkipListMap<>();

	/** No instance in {@link #present} was last announced before this time. */
	private long oldestAt;

	/** When the set of candidates last changed. */
	private long changedAt;

	/** When this instance first announced itself. */
	private long announcedAt;

	private boolean repeating;

	/** The time at which this instance stops repeating its request for announcements. */
	private long askingUntil;

	private boolean asking;

	/** The timer that repeats this instance's answer to such a request. */
	private Timers.@Nullable Timer answer;

	/**
	 * Creates an empty list. The supplier {@code available} tells whether this instance
	 * could take the role, and must be safe to call from any thread.
	 */
	CandidateTracker(RoleContext context, RoleChannel channel, RolesPerInstance counts, BooleanSupplier available,
			PriorityBackoff backoff) {
		this.context = context;
		this.channel = channel;
		this.counts = counts;
		this.available = available;
		this.backoff = backoff;
		this.changedAt = now();
		this.oldestAt = this.changedAt;
	}

	/**
	 * Announces this instance now and at regular intervals, and asks the other candidates
	 * to announce themselves.
	 */
	void startAnnouncing() {
		this.askingUntil = now() + PRESENCE_NANOS;
		if (!this.asking) {
			this.asking = true;
			ask();
		}
		if (!this.repeating) {
			this.repeating = true;
			this.announcedAt = now();
			repeat();
		}
	}

	/** Announces this instance as a candidate, provided that it could take the role. */
	void announce() {
		announce(false);
	}

	void withdraw() {
		this.channel.withdraw(this.context.role(), this.context.self());
	}

	// Repeats the request until this instance receives it itself. Before that, the
	// subscription may not be ready, and answers would be missed
	private void ask() {
		announce(true);
		this.context.schedule(this.context.settings().retryInterval().toNanos(), () -> {
			this.asking &= now() - this.askingUntil < 0;
			if (this.asking) {
				ask();
			}
		});
	}

	private void repeat() {
		this.context.schedule(PRESENCE_NANOS, () -> {
			repeat();
			announce();
		});
	}

	private void announce(boolean asks) {
		if (this.available.getAsBoolean()) {
			this.channel.stand(this.context.role(), self(), asks);
		}
	}

	void announced(Candidate candidate, boolean asks) {
		if (candidate.instanceId().equals(this.context.self())) {
			this.asking &= !asks;
			return;
		}
		long now = now();
		boolean changed = forgetSilent(now);
		Presence before = this.present.get(candidate.instanceId());
		this.present.put(candidate.instanceId(),
				new Presence(candidate, (before != null) ? before.firstAt() : now, now, true));
		if (changed || before == null || !before.campaigning()) {
			this.changedAt = now;
		}
		// The request arrives once through each node, but one answer is enough
		if (asks && this.answer == null) {
			announce();
			// Answers once more later, because the sender's subscription may not be ready
			// yet, or it may ask again in the meantime
			this.answer = this.context.schedule(this.context.settings().retryInterval().toNanos(), this::answerAgain);
		}
	}

	/** Replaces the other candidates with those that the board lists. */
	void listed(List<CandidateBoard.Entry> entries) {
		long now = now();
		Map<String, Presence> listed = new HashMap<>();
		for (CandidateBoard.Entry entry : entries) {
			listed.put(entry.candidate().instanceId(),
					new Presence(entry.candidate(), this.announcedAt, now - entry.age().toNanos(), true));
		}
		listed.remove(this.context.self());
		this.present.putAll(listed);
		this.present.keySet().retainAll(listed.keySet());
	}

	/**
	 * Removes the instances that have been silent for too long, and returns whether there
	 * were any. Each start of an instance makes all candidates announce themselves, so an
	 * announcement must not usually go through the whole list.
	 */
	private boolean forgetSilent(long now) {
		if (now - this.oldestAt <= SILENCE_NANOS) {
			return false;
		}
		boolean removed = this.present.values().removeIf((each) -> now - each.at() > SILENCE_NANOS);
		this.oldestAt = now - this.present.values().stream().mapToLong((each) -> now - each.at()).max().orElse(0);
		return removed;
	}

	private void answerAgain() {
		this.answer = null;
		announce();
	}

	void withdrew(String instanceId) {
		Presence before = this.present.get(instanceId);
		if (before != null && before.campaigning()) {
			// Keeps the entry, so that the instance does not count as newer if it returns
			this.present.put(instanceId, new Presence(before.candidate(), before.firstAt(), before.at(), false));
			this.changedAt = now();
		}
	}

	private Stream<Presence> campaigning() {
		return this.present.values().stream().filter(Presence::campaigning);
	}

	private long now() {
		return this.context.nanos();
	}

	private Candidate self() {
		return new Candidate(this.context.self(), this.backoff.priority());
	}

	/** Returns for how long a candidate counts that is expected within the given time. */
	private long withDelay(long nanos) {
		return this.channel.polls() ? nanos + BOARD_DELAY_NANOS : nanos;
	}

	private Stream<Candidate> announcedWithin(long nanos) {
		long now = now();
		return campaigning().filter((each) -> now - each.at() <= nanos).map(Presence::candidate);
	}

	/**
	 * Returns all candidates, starting with this instance if it is one. Any thread may
	 * call this.
	 */
	List<Candidate> all() {
		Stream<Candidate> own = this.available.getAsBoolean() ? Stream.of(self()) : Stream.empty();
		return Stream.concat(own, announcedWithin(withDelay(SILENCE_NANOS))).toList();
	}

	boolean include(String instanceId) {
		if (instanceId.equals(this.context.self())) {
			return this.available.getAsBoolean();
		}
		Presence other = this.present.get(instanceId);
		return other != null && other.campaigning() && now() - other.at() <= withDelay(SILENCE_NANOS);
	}

	/**
	 * Returns the best other candidate that was announced within the given time. The
	 * highest priority wins, then the fewest roles led. A tie goes to the next id after
	 * this instance's id, so that a role rotates through all instances.
	 */
	private @Nullable Candidate bestWithin(long nanos) {
		return announcedWithin(nanos)
			.min(Comparator.comparingInt(Candidate::priority)
				.reversed()
				.thenComparing((each) -> this.counts.ledBy(each.instanceId()))
				.thenComparing((each) -> each.instanceId().compareTo(this.context.self()) < 0)
				.thenComparing(Candidate::instanceId))
			.orElse(null);
	}

	private boolean isBetter(@Nullable Candidate other) {
		return other != null && other.priority() > this.context.settings().priority();
	}

	/**
	 * Returns whether a candidate started later than this instance, and will therefore
	 * stay longer in a rolling update. Instances that start together announce themselves
	 * to each other immediately, and do not count as newer.
	 */
	private boolean isNewerPresent() {
		long now = now();
		return campaigning()
			.anyMatch((each) -> each.firstAt() - this.announcedAt > PRESENCE_NANOS && now - each.at() <= SILENCE_NANOS
					&& each.candidate().priority() >= this.context.settings().priority());
	}

	/** Returns how long this instance lets other candidates try first. */
	long standBackNanos() {
		RoleSettings settings = this.context.settings();
		int turns = this.counts.ledBy(this.context.self()) + (isNewerPresent() ? 1 : 0)
				+ (isBetter(bestWithin(SILENCE_NANOS)) ? PRIORITY_WEIGHT : 0);
		return Math.min(settings.standBack().toNanos() * turns, settings.retryInterval().toNanos());
	}

	/**
	 * Decides whether the leader should hand the role over. After its minimum tenure, it
	 * yields to a candidate that has a higher priority. It also yields to a candidate
	 * that leads fewer roles, but only while it is not busy, because spreading the roles
	 * is no reason to cancel work. After its maximum tenure, it yields to any candidate.
	 * @return how to step down, or {@code null} to continue leading
	 */
	@Nullable StepDownPlan preemption(Duration led, LeaderGate gate) {
		RoleSettings settings = this.context.settings();
		// A candidate that was not announced in this term, or not recently, may be gone
		Candidate best = bestWithin(Math.min(withDelay(2 * PRESENCE_NANOS), led.toNanos()));
		// An entry of the board is renewed seldom, so the leader waits until it is fresh
		if (best == null || announcedWithin(2 * PRESENCE_NANOS).noneMatch(best::equals)) {
			return null;
		}
		if (led.compareTo(settings.minTenure()) >= 0 && (isBetter(best) || (spreadsRoles(best) && !gate.isBusy()))) {
			return StepDownPlan.planned(RevokeCause.PREEMPTED, best.instanceId(), settings);
		}
		boolean overdue = settings.maxTenure() != null && led.compareTo(settings.maxTenure()) >= 0;
		return overdue ? StepDownPlan.planned(RevokeCause.TENURE, best.instanceId(), settings) : null;
	}

	/**
	 * Returns whether handing this role to the candidate spreads the roles more evenly.
	 * To keep roles from moving back and forth, only the instance with the most roles
	 * gives a role away, and only while the candidates and the other leaders are stable.
	 * The difference must also remain without the roles for which any candidate does not
	 * campaign, because that candidate cannot count those, and would hand the role back.
	 * Without messages, the counts are too old, and roles are not spread.
	 */
	private boolean spreadsRoles(Candidate best) {
		int own = this.counts.ledBy(this.context.self());
		int others = this.counts.ledBy(best.instanceId());
		return !this.channel.polls() && best.priority() == this.context.settings().priority() && own - others > 1
				&& this.counts.areSettled() && now() - this.changedAt >= this.context.settings().minTenure().toNanos()
				&& announcedWithin(SILENCE_NANOS).noneMatch((each) -> leadsMore(each.instanceId(), own))
				&& this.counts.contested(this.context.self(), all()) - others > 1;
	}

	private boolean leadsMore(String other, int own) {
		int led = this.counts.ledBy(other);
		return led > own || (led == own && other.compareTo(this.context.self()) < 0);
	}

	/** When a candidate was first and last announced, and whether it still campaigns. */
	private record Presence(Candidate candidate, long firstAt, long at, boolean campaigning) {

	}

}
