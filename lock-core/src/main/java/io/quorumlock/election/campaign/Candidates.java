package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import io.quorumlock.election.Candidate;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.election.RoleSettings;
import io.quorumlock.election.term.RoleContext;
import io.quorumlock.election.term.StepDownPlan;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * The instances that campaign for a role. Announces this instance regularly, and forgets
 * others that have not been announced for too long. Changed on the engine's thread, read
 * by any.
 */
final class Candidates {

	private static final long PRESENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

	private static final long SILENCE_NANOS = 3 * PRESENCE_NANOS;

	/** A candidate of higher priority counts as much as leading that many roles. */
	private static final int PRIORITY_WEIGHT = 4;

	private final RoleContext context;

	private final RoleChannel channel;

	private final LeaderCounts counts;

	private final BooleanSupplier available;

	private final Map<String, Presence> present = new TreeMap<>();

	private volatile List<Presence> published = List.of();

	/** When the set of candidates last changed. */
	private long changedAt;

	private long announcedAt;

	private boolean repeating;

	/** Until when the question for the other candidates is repeated. */
	private long askingUntil;

	private boolean asking;

	private Timers.@Nullable Timer answer;

	/** Any thread may ask {@code available} whether this instance could take the role. */
	Candidates(RoleContext context, RoleChannel channel, LeaderCounts counts, BooleanSupplier available) {
		this.context = context;
		this.channel = channel;
		this.counts = counts;
		this.available = available;
		this.changedAt = now();
	}

	/**
	 * Announces now and regularly that this instance campaigns, and asks the others to do
	 * so, too.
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

	/** Announces that this instance campaigns, if it does. */
	void announce() {
		announce(false);
	}

	void withdraw() {
		this.channel.post(new RoleMessage.Withdraws(this.context.role(), this.context.self()));
	}

	// Until the question comes back, the subscription may not be ready for answers either
	private void ask() {
		announce(true);
		this.context.engine().timers().schedule(this.context.settings().retryInterval().toNanos(), () -> {
			this.asking &= now() - this.askingUntil < 0;
			if (this.asking) {
				ask();
			}
		});
	}

	private void repeat() {
		this.context.engine().timers().schedule(PRESENCE_NANOS, () -> {
			repeat();
			announce();
		});
	}

	private void announce(boolean asks) {
		if (this.available.getAsBoolean()) {
			this.channel.post(new RoleMessage.CandidateAnnounced(this.context.role(), self(), asks));
		}
	}

	void announced(Candidate candidate, boolean asks) {
		if (candidate.instanceId().equals(this.context.self())) {
			this.asking &= !asks;
			return;
		}
		long now = now();
		boolean changed = this.present.values().removeIf((each) -> now - each.at() > SILENCE_NANOS);
		Presence before = this.present.get(candidate.instanceId());
		this.present.put(candidate.instanceId(),
				new Presence(candidate, (before != null) ? before.firstAt() : now, now, true));
		publish(changed || before == null || !before.campaigning());
		// The question arrives from every node, but one answer is enough
		if (asks && this.answer == null) {
			announce();
			// Its subscription may not be ready yet, or it has asked again meanwhile
			this.answer = this.context.engine()
				.timers()
				.schedule(this.context.settings().retryInterval().toNanos(), this::answerAgain);
		}
	}

	private void answerAgain() {
		this.answer = null;
		announce();
	}

	void withdrew(String instanceId) {
		Presence before = this.present.get(instanceId);
		if (before != null && before.campaigning()) {
			// If it comes back, it does not count as new
			this.present.put(instanceId, new Presence(before.candidate(), before.firstAt(), before.at(), false));
			publish(true);
		}
	}

	private void publish(boolean changed) {
		this.published = this.present.values().stream().filter(Presence::campaigning).toList();
		if (changed) {
			this.changedAt = now();
		}
	}

	private long now() {
		return this.context.engine().ticker().nanos();
	}

	private Candidate self() {
		return new Candidate(this.context.self(), this.context.settings().priority());
	}

	private Stream<Candidate> announcedWithin(long nanos) {
		long now = now();
		return this.published.stream().filter((each) -> now - each.at() <= nanos).map(Presence::candidate);
	}

	/** All candidates, this instance first if it campaigns. Called by any thread. */
	List<Candidate> all() {
		Stream<Candidate> own = this.available.getAsBoolean() ? Stream.of(self()) : Stream.empty();
		return Stream.concat(own, announcedWithin(SILENCE_NANOS)).toList();
	}

	boolean include(String instanceId) {
		return all().stream().anyMatch((each) -> each.instanceId().equals(instanceId));
	}

	/**
	 * The best other candidate: the one of the highest priority, among these the one that
	 * leads the fewest roles, and among these the next after this instance in the order
	 * of ids, so that a role goes round.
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
	 * Whether a candidate started later than this instance, and so will stay longer in a
	 * rolling update. Instances that start together announce themselves to each other at
	 * once, and do not count.
	 */
	private boolean isNewerPresent() {
		long now = now();
		return this.published.stream()
			.anyMatch((each) -> each.firstAt() - this.announcedAt > PRESENCE_NANOS && now - each.at() <= SILENCE_NANOS
					&& each.candidate().priority() >= this.context.settings().priority());
	}

	/** How long to let other candidates go first. */
	long standBackNanos() {
		RoleSettings settings = this.context.settings();
		int turns = this.counts.ledBy(this.context.self()) + (isNewerPresent() ? 1 : 0)
				+ (isBetter(bestWithin(SILENCE_NANOS)) ? PRIORITY_WEIGHT : 0);
		return Math.min(settings.standBack().toNanos() * turns, settings.retryInterval().toNanos());
	}

	/**
	 * Decides whether the leader hands the role over: after its shortest tenure to a
	 * candidate of higher priority or one that leads fewer roles, after its longest
	 * tenure to any.
	 * @return how to step down, {@code null} to go on leading
	 */
	@Nullable StepDownPlan preemption(Duration led) {
		RoleSettings settings = this.context.settings();
		// A candidate that was not announced in this term, or not recently, may be gone
		Candidate best = bestWithin(Math.min(2 * PRESENCE_NANOS, led.toNanos()));
		if (best == null) {
			return null;
		}
		if (led.compareTo(settings.minTenure()) >= 0 && (isBetter(best) || spreadsRoles(best))) {
			return StepDownPlan.planned(RevokeCause.PREEMPTED, best.instanceId(), settings);
		}
		boolean overdue = settings.maxTenure() != null && led.compareTo(settings.maxTenure()) >= 0;
		return overdue ? StepDownPlan.planned(RevokeCause.TENURE, best.instanceId(), settings) : null;
	}

	/**
	 * Whether roles are spread more evenly if a candidate takes this one. Only the
	 * instance that leads most gives one away, and only while nothing else changes, so
	 * that roles do not flap.
	 */
	private boolean spreadsRoles(Candidate best) {
		int own = this.counts.ledBy(this.context.self());
		return best.priority() == this.context.settings().priority() && own - this.counts.ledBy(best.instanceId()) > 1
				&& this.counts.areSettled() && now() - this.changedAt >= this.context.settings().minTenure().toNanos()
				&& announcedWithin(SILENCE_NANOS).noneMatch((each) -> leadsMore(each.instanceId(), own));
	}

	private boolean leadsMore(String other, int own) {
		int led = this.counts.ledBy(other);
		return led > own || (led == own && other.compareTo(this.context.self()) < 0);
	}

	/** When a candidate was first and last announced, and if it still campaigns. */
	private record Presence(Candidate candidate, long firstAt, long at, boolean campaigning) {

	}

}
