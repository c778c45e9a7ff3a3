package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.election.GrantCause;
import io.quorumlock.election.LeadershipState;
import io.quorumlock.election.term.RoleContext;
import io.quorumlock.election.term.TransitionHistory;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.quorum.engine.Coordination;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Tries to acquire a role while this instance is a follower.
 * <p>
 * About once per retry interval, it asks the store who leads, and makes an attempt if the
 * role is free. It also makes an attempt when the leader's lease is due to expire, and as
 * soon as a message says that the role is free, or the store that it is reserved for this
 * instance. If this instance is paused, cooling down or only tracking the leader, it asks
 * but never attempts. Used on the engine's thread only, unless a method says otherwise.
 */
final class RoleAcquirer {

	/**
	 * How long the campaign may be inactive, beyond five retry intervals, before it
	 * counts as stuck.
	 */
	private static final Duration LIVENESS = Duration.ofMinutes(1);

	private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

	private final RoleContext context;

	private final TransitionHistory transitions;

	private final LeaderTracker leaders;

	private final LeaderExpiryDetector expiry;

	private final BooleanSupplier eligible;

	private final LongSupplier standBackNanos;

	/** Receives the lease, and the instance whose lease is known to have expired. */
	private final BiConsumer<CallerLease, @Nullable String> won;

	private final FirstAttempt firstAttempt;

	private final LeaseRequest request;

	/** Cancels the attempt in progress. */
	private Runnable cancellation = () -> {
	};

	/**
	 * Whether {@link #tryNow} was called since the current attempt started. If so, and
	 * the attempt finds the role taken, another attempt follows shortly.
	 */
	private boolean again;

	private volatile long activeAt;

	private boolean stopped;

	/** The term that this instance has given up, while it lets others go first, or 0. */
	private long givenUpTerm;

	/** Until when that term's successor alone may take the role, by the ticker. */
	private long reservedUntil;

	/** The timer of the next query or attempt. There is never more than one. */
	private Timers.@Nullable Timer next;

	private Timers.@Nullable Timer cooldown;

	RoleAcquirer(RoleContext context, TransitionHistory transitions, LeaderTracker leaders, BooleanSupplier eligible,
			LongSupplier standBackNanos, BiConsumer<CallerLease, @Nullable String> won, FirstAttempt firstAttempt) {
		this.context = context;
		this.transitions = transitions;
		this.leaders = leaders;
		this.expiry = new LeaderExpiryDetector(context);
		this.eligible = eligible;
		this.standBackNanos = standBackNanos;
		this.won = won;
		this.firstAttempt = firstAttempt;
		this.request = request(context);
	}

	private static LeaseRequest request(RoleContext context) {
		// The default maximum hold time of locks does not apply to leaders
		LeaseRequest plain = LeaseRequest.of(LockName.ofRole(context.role())).withMaxHold(LeaseRequest.MAX_DURATION);
		Duration leaseTime = context.settings().leaseTime();
		return (leaseTime != null) ? plain.withLeaseTime(leaseTime) : plain;
	}

	/**
	 * Returns whether the roll call keeps this instance from taking the role. Any thread
	 * may call this method.
	 */
	boolean awaitsAdmission() {
		Coordination engine = this.context.engine();
		return engine.isShortenedByRollCall(engine.settings().leaseTime(this.request));
	}

	/** Starts to ask regularly who leads, unless that has started already. */
	void pollLeader() {
		if (this.next == null && !this.stopped) {
			tick();
		}
	}

	/** Starts the campaign, after giving better candidates time to try first. */
	void start() {
		this.activeAt = this.context.nanos();
		long nanos = this.standBackNanos.getAsLong();
		if (nanos == 0) {
			tick();
		}
		else {
			tryAfter(nanos, Duration.ZERO);
		}
	}

	void stop() {
		this.stopped = true;
		cancelNext();
	}

	/**
	 * Returns whether the campaign was active recently, and so is not stuck. Any thread
	 * may call this.
	 */
	boolean isAlive() {
		long still = this.context.nanos() - this.activeAt;
		return still < retryInterval().multipliedBy(5).plus(LIVENESS).toNanos();
	}

	/** Makes an attempt promptly, because the role is free or about to become free. */
	void tryNow(boolean letOthersGoFirst) {
		this.again = true;
		if (mayTry()) {
			tryAfter(letOthersGoFirst ? this.standBackNanos.getAsLong() : 0, retryInterval());
		}
	}

	/**
	 * Cancels the attempt in progress. If the store still grants its lease, the lease is
	 * released.
	 */
	void cancel(String reason) {
		if (this.transitions.state() == LeadershipState.ACQUIRING) {
			this.cancellation.run();
			to(LeadershipState.STANDBY, reason);
		}
	}

	/**
	 * Suspends the attempts for a while after a term.
	 * @param over runs at the end of the cooldown, unless the cooldown is ended early
	 */
	void coolDown(Duration duration, Runnable over) {
		to(LeadershipState.COOLDOWN, duration.toMillis() + " ms");
		this.cooldown = this.context.schedule(duration.toNanos(), () -> {
			to(LeadershipState.STANDBY, "cooled down");
			over.run();
		});
	}

	/**
	 * Makes no attempt until the other candidates have had time to find the role free, or
	 * one of them has led. Without messages, they need up to one retry interval, and half
	 * an interval more allows for a slow attempt.
	 */
	void leaveToOthers(Duration cooldown, Duration reservation) {
		this.reservedUntil = this.context.nanos() + reservation.toNanos();
		long givenUp = this.leaders.lastTerm();
		this.givenUpTerm = givenUp;
		this.context.schedule(cooldown.plus(reservation).plus(retryInterval().multipliedBy(3).dividedBy(2)).toNanos(),
				() -> {
					if (this.givenUpTerm == givenUp && leavesToOthers()) {
						stopLeavingToOthers();
						queryLeader();
					}
				});
	}

	void stopLeavingToOthers() {
		this.givenUpTerm = 0;
	}

	private boolean leavesToOthers() {
		return this.givenUpTerm != 0 && this.givenUpTerm == this.leaders.lastTerm();
	}

	void endCooldown() {
		if (this.cooldown != null && this.transitions.state() == LeadershipState.COOLDOWN) {
			this.cooldown.cancel();
			to(LeadershipState.STANDBY, "resumed");
		}
	}

	// Schedules the next tick first, so that an exception cannot end the campaign
	private void tick() {
		Duration interval = retryInterval();
		// The jitter keeps followers that saw the same leader leave from asking in step
		double share = 0.75 + 0.25 * this.context.engine().entropy().fraction();
		schedule((long) (interval.toNanos() * share), this::tick);
		LeadershipState state = this.transitions.state();
		if (state != LeadershipState.RELEASING && state != LeadershipState.LOST) {
			this.activeAt = this.context.nanos();
		}
		if (state == LeadershipState.STANDBY || state == LeadershipState.COOLDOWN) {
			queryLeader();
		}
	}

	/**
	 * Asks the store who leads, and makes an attempt if the role is free. Asking first
	 * matters, because an attempt raises the highest token on each node that grants it.
	 * That would keep the leader from regaining nodes that it has lost.
	 */
	void queryLeader() {
		this.context.engine().queryAgreedOwner(this.request.lock(), this::leaderReported);
	}

	/** Asks the store who leads, and completes when the answer has been noted. */
	CompletionStage<Void> refreshLeader() {
		CompletableFuture<Void> done = new CompletableFuture<>();
		this.context.engine().queryAgreedOwner(this.request.lock(), (report) -> {
			this.leaders.saw(report);
			done.complete(null);
		});
		return done;
	}

	private void leaderReported(OwnerReport report) {
		this.leaders.saw(report);
		if (report.quorum() && report.remaining().isZero() && this.reservedUntil - this.context.nanos() > 0) {
			// The successor has led and left again between two queries
			stopLeavingToOthers();
		}
		// A leader that has stepped down may let its lease expire
		this.expiry.saw(report, mayTry() && this.leaders.vacancy() != GrantCause.HANDOFF);
		if (!report.quorum() || !report.remaining().isZero()) {
			this.firstAttempt.end();
		}
		if (mayTry() && report.quorum()) {
			if (report.remaining().isZero() || this.context.self().equals(report.successor())) {
				attempt(Duration.ZERO);
			}
			else {
				tryWhenFree(report.remaining());
			}
		}
	}

	// Unless it is renewed, the leader's lease ends after the remaining time, and never
	// earlier
	private void tryWhenFree(Duration remaining) {
		if (remaining.compareTo(retryInterval()) < 0) {
			tryAfter(remaining.toNanos() + this.standBackNanos.getAsLong(), Duration.ZERO);
		}
	}

	private void tryAfter(long nanos, Duration wait) {
		long jitter = (long) (3 * MILLI * this.context.engine().entropy().fraction());
		schedule(nanos + jitter, () -> {
			schedule(retryInterval().toNanos(), this::tick);
			if (mayTry()) {
				attempt(wait);
			}
		});
	}

	private void schedule(long nanos, Runnable task) {
		cancelNext();
		this.next = this.stopped ? null : this.context.schedule(nanos, task);
	}

	private void cancelNext() {
		if (this.next != null) {
			this.next.cancel();
		}
	}

	private void attempt(Duration wait) {
		to(LeadershipState.ACQUIRING, "");
		this.again = false;
		this.cancellation = this.context.engine()
			.acquireRole(this.request, wait, this.leaders.lastTerm(), this::attempted);
	}

	private void attempted(AcquireResult result) {
		if (result instanceof AcquireResult.Acquired acquired) {
			this.won.accept(acquired.lease(), this.expiry.takeOver());
			return;
		}
		to(LeadershipState.STANDBY, "");
		if (result instanceof AcquireResult.Contended contended) {
			contended(contended);
		}
		else {
			this.leaders.unconfirmed();
			this.firstAttempt.end();
		}
	}

	private void contended(AcquireResult.Contended contended) {
		this.leaders.saw(contended.holder());
		if (contended.holder() != null) {
			this.expiry.saw(contended.holder(), contended.remaining(), false);
		}
		if (this.again || contended.holder() == null) {
			// The role was just released, or the candidates have split the votes among
			// them
			tryAfter(this.standBackNanos.getAsLong() + 5 * MILLI, retryInterval());
		}
		else {
			this.firstAttempt.end();
			tryWhenFree(contended.remaining());
		}
	}

	private boolean mayTry() {
		return this.eligible.getAsBoolean() && this.transitions.state() == LeadershipState.STANDBY && !leavesToOthers();
	}

	private Duration retryInterval() {
		return this.context.settings().retryInterval();
	}

	private void to(LeadershipState state, String reason) {
		this.transitions.to(state, 0, reason, this.context.events().now());
	}

}
