package io.quorumlock.quorum.queue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.NodeVote.Vote;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.AcquisitionStrategy;
import io.quorumlock.quorum.acquire.FreeLockFinder.FreeLock;
import io.quorumlock.quorum.acquire.QuorumRequest;
import io.quorumlock.quorum.acquire.QuorumRequest.Waiting;
import io.quorumlock.quorum.acquire.VotingRoundListener;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.EndHandler;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.status.HolderOrWaiter;
import io.quorumlock.status.LockStatus;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Finds permits for the callers of this instance that ask for a lock with several
 * permits, in the order of their arrival. On the nodes, each permit is an ordinary lock,
 * so no two callers can hold the same permit. The search takes up to three round trips:
 * <ol>
 * <li>The queue guesses: it tries one permit for each caller.
 * <li>If a guess fails, a <em>survey</em> asks the nodes which other permits are free.
 * <li>The queue tries one free permit for each caller. It chooses at random, so that
 * instances that search at the same time seldom collide.
 * </ol>
 * <p>
 * If another instance was faster, the queue repeats the last two steps. Once it has found
 * every permit taken since a caller arrived, it refuses the caller, or, if the caller has
 * wait time left, it waits for all permits at once.
 * <p>
 * A request belongs to a permit and not to a caller. A granted permit goes to the first
 * caller in line, or is released if no caller is left. For a short time after its grant,
 * the callers hand it off to each other. Every event updates the fields and then calls
 * {@link #advance()}, which derives the next step from them. Only the engine thread
 * changes the queue. The package documentation lists the states of a permit.
 */
final class PermitQueue {

	/** The shortest wait for a permit. It also serves callers that arrive later. */
	private static final long SHORTEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** A time before all callers. Times are nanoseconds since the queue was created. */
	private static final long NEVER = Long.MIN_VALUE;

	private final Key key;

	private final PermitQueues queues;

	private final LockQueues locks;

	private final List<Permit> permits;

	private final SearchingCallers callers;

	/** The idle permits that this instance has released or that a survey found free. */
	private final Deque<Permit> probablyFree = new ArrayDeque<>();

	private final long createdAt;

	/** When the latest caller arrived. */
	private long lastArrival = NEVER;

	/** Whether a try has failed, so that a survey is better than another guess. */
	private boolean crowded;

	private boolean surveying;

	/** When the queue last found all permits taken for a waiting caller. */
	private long fullAt = NEVER;

	/** Why the store could not answer the last request, or {@code null} if it could. */
	private @Nullable AcquireResult failure;

	/** The holder of a permit that was seen last, which a refused caller is told. */
	private @Nullable HolderOrWaiter lastHolder;

	/** The number of pauses since the store last answered. */
	private int pauses;

	/** The timer that ends the pause after the store was unavailable. */
	private Timers.@Nullable Timer pause;

	/** Whether only a survey was lost, so that passing callers stay during the pause. */
	private boolean surveyLost;

	PermitQueue(Key key, PermitQueues queues, LockQueues locks) {
		this.key = key;
		this.queues = queues;
		this.locks = locks;
		this.permits = IntStream.rangeClosed(1, key.permits()).mapToObj(Permit::new).toList();
		this.callers = new SearchingCallers(locks.thread(), locks.policy(), locks.settings(), this::expired);
		this.createdAt = locks.thread().nanos();
	}

	void enter(QueuedCaller caller) {
		this.callers.add(caller);
		this.lastArrival = Math.max(this.lastArrival, arrival(caller));
		// The store may be back, and this caller may have no time for a pause
		endPause();
		advance();
	}

	void removeThoseWhoLeft() {
		this.callers.removeThoseWhoLeft();
		advance();
	}

	private void expired(List<QueuedCaller> overdue) {
		for (QueuedCaller caller : overdue) {
			// If the caller never found all permits taken, the store was too slow
			if (this.failure == null && this.fullAt < arrival(caller)) {
				caller.refuse(this.locks.finder().timedOut());
			}
			else {
				refuse(caller);
			}
		}
		advance();
	}

	/** Takes the next step of the search, and refuses callers whose search is over. */
	private void advance() {
		tryPermits();
		List<QueuedCaller> refused = (unserved() > 0) ? searchOn() : List.of();
		if (this.callers.size() == 0) {
			endSearch();
		}
		refused.forEach(this::refuse);
	}

	/** Tries the permits that are probably free, and then guesses unless crowded. */
	private void tryPermits() {
		while (!this.probablyFree.isEmpty() && this.pause == null && unserved() > 0) {
			this.probablyFree.remove().ask(0);
		}
		for (int i = 0; i < this.permits.size() && !this.crowded && unserved() > 0; i++) {
			if (this.permits.get(i).isIdle()) {
				this.permits.get(i).ask(0);
			}
		}
	}

	/**
	 * Starts a survey or a wait for the callers that no current try will serve.
	 * @return the callers that must be refused
	 */
	private List<QueuedCaller> searchOn() {
		if (this.pause != null) {
			return this.callers.removePassing(count(State.TRYING), (caller) -> !this.surveyLost);
		}
		QueuedCaller first = this.callers.firstWaiting();
		long allTakenAt = idle().mapToLong((permit) -> permit.takenAt).min().orElse(Long.MAX_VALUE);
		List<QueuedCaller> refused = (allTakenAt != NEVER)
				? this.callers.removePassing(count(State.TRYING), (caller) -> arrival(caller) <= allTakenAt)
				: List.of();
		if (unserved() > 0 && first != null && arrival(first) <= allTakenAt) {
			this.fullAt = now();
			idle().forEach((permit) -> permit.ask(Math.max(SHORTEST_WAIT_NANOS, first.leftNanos())));
		}
		else if (unserved() > 0 && !this.surveying) {
			survey(idle().filter((permit) -> permit.takenAt < this.lastArrival).toList());
		}
		return refused;
	}

	/** Asks which permits are free, or tries them all if there are enough callers. */
	private void survey(List<Permit> asked) {
		if (asked.size() <= unserved()) {
			// A request may fail at once and change the state of the other permits
			asked.stream().filter(Permit::isIdle).forEach((permit) -> permit.ask(0));
			return;
		}
		this.surveying = true;
		long askedAt = now();
		this.locks.finder()
			.find(asked.stream().map(Permit::lock).toList(), (free) -> surveyed(asked, askedAt, free),
					this::surveyFailed);
	}

	private void surveyed(List<Permit> asked, long askedAt, List<FreeLock> free) {
		this.surveying = false;
		available();
		for (FreeLock each : free) {
			Permit permit = asked.get(each.index());
			permit.highestToken = Math.max(permit.highestToken, each.highestToken());
			if (permit.isIdle() && !this.probablyFree.contains(permit)) {
				this.probablyFree.add(permit);
			}
		}
		for (Permit permit : asked) {
			if (permit.isIdle() && !this.probablyFree.contains(permit)) {
				permit.takenAt = Math.max(permit.takenAt, askedAt);
			}
		}
		advance();
	}

	private void surveyFailed(AcquireResult result) {
		this.surveying = false;
		unavailable(result);
		// A try repeats a lost request by itself, but this queue must repeat a survey
		this.surveyLost = !this.locks.settings().storeTimeout().isZero()
				&& result instanceof AcquireResult.Unavailable unavailable
				&& unavailable.votes().stream().anyMatch((vote) -> vote.vote() == Vote.UNREACHABLE);
		advance();
	}

	/** Notes that the store has answered. */
	private void available() {
		this.failure = null;
		this.pauses = 0;
		endPause();
	}

	/** Notes that the store could not answer, and starts a pause. */
	private void unavailable(AcquireResult result) {
		this.failure = result;
		this.surveyLost = false;
		// Perhaps only this permit fails, and another guess would pick it again
		this.crowded = true;
		if (this.pause == null) {
			long nanos = this.locks.settings().retry().intervalNanos(++this.pauses);
			this.pause = this.locks.thread().schedule(nanos, () -> {
				this.pause = null;
				advance();
			});
		}
	}

	private void endPause() {
		if (this.pause != null) {
			this.pause.cancel();
			this.pause = null;
		}
	}

	/** Ends the search when no caller is left, and drops the queue if nothing is held. */
	private void endSearch() {
		this.callers.removeAll();
		this.crowded = false;
		endPause();
		this.permits.forEach(Permit::withdraw);
		if (count(State.HELD) == 0) {
			this.queues.idle(this.key, this);
		}
	}

	private void refuse(QueuedCaller caller) {
		if (this.failure != null) {
			caller.refuse(this.failure);
		}
		else {
			caller.refuse(Duration.ZERO, this.lastHolder);
		}
	}

	/** Returns the number of callers for which no permit is being tried. */
	private int unserved() {
		return this.callers.size() - count(State.TRYING);
	}

	private Stream<Permit> idle() {
		return this.permits.stream().filter(Permit::isIdle);
	}

	private int count(State state) {
		int count = 0;
		for (Permit permit : this.permits) {
			count += (permit.state == state) ? 1 : 0;
		}
		return count;
	}

	private long now() {
		return this.locks.thread().nanos() - this.createdAt;
	}

	private long arrival(QueuedCaller caller) {
		return caller.since() - this.createdAt;
	}

	/**
	 * Returns a status for each permit that this instance holds. The waiting callers are
	 * counted with the first permit. Any thread may call this method.
	 */
	Stream<LockStatus> status() {
		return this.permits.stream().map((permit) -> {
			CallerLease holder = permit.holder;
			return new LockStatus(permit.lock(), (holder != null) ? holder.status() : null,
					(permit.number == 1) ? this.callers.size() : 0);
		}).filter((status) -> status.holding() != null || status.waiting() > 0);
	}

	void close() {
		this.callers.removeAll().forEach((caller) -> caller.refuse(new AcquireResult.Closed()));
	}

	/** Identifies a queue. Callers share a queue only if all these values are equal. */
	record Key(LockName lock, AcquisitionStrategy strategy, int permits, Duration leaseTime) {
	}

	private enum State {

		IDLE, TRYING, WAITING, HELD

	}

	/** One permit, as this process sees it. */
	private final class Permit implements EndHandler, VotingRoundListener {

		private final int number;

		private State state = State.IDLE;

		/** When the permit was last known to have another holder. */
		private long takenAt = NEVER;

		private long highestToken;

		/** When the nodes granted the current lease. */
		private long grantedAt;

		/** Counts the requests, so that {@link #ask} can recognize the latest request. */
		private long requests;

		private Runnable withdrawal = () -> {
		};

		private volatile @Nullable CallerLease holder;

		Permit(int number) {
			this.number = number;
		}

		LockName lock() {
			return PermitQueue.this.key.lock().permit(this.number);
		}

		boolean isIdle() {
			return this.state == State.IDLE;
		}

		void ask(long waitNanos) {
			this.state = (waitNanos > 0) ? State.WAITING : State.TRYING;
			long request = ++this.requests;
			int tokens = PermitQueue.this.locks.policy()
				.tokensOfPermit(PermitQueue.this.callers.size() + count(State.HELD));
			Runnable cancellation = PermitQueue.this.locks.acquisitions()
				.acquire(
						new QuorumRequest(lock(), PermitQueue.this.key.leaseTime(), Duration.ofNanos(waitNanos),
								this.highestToken, tokens, Waiting.QUEUED, PermitQueue.this.key.strategy()),
						this::granted, this::failed, this);
			// The request may have failed at once, and a newer request may be running
			if (request == this.requests) {
				this.withdrawal = cancellation;
			}
		}

		void withdraw() {
			if (this.state == State.TRYING || this.state == State.WAITING) {
				this.state = State.IDLE;
				this.withdrawal.run();
			}
		}

		private void granted(QuorumLease lease) {
			available();
			this.highestToken = lease.highestToken();
			this.takenAt = NEVER;
			this.grantedAt = now();
			QueuedCaller caller = PermitQueue.this.callers.takeFirst();
			this.state = (caller != null) ? State.HELD : State.IDLE;
			if (caller != null) {
				handTo(caller, lease, lease.token());
			}
			else {
				lease.release(0);
			}
			advance();
		}

		private void handTo(QueuedCaller caller, QuorumLease lease, long token) {
			CallerLease begun = new CallerLease(lease, token, caller.request(), this, caller.holder());
			this.holder = begun;
			foundTaken(new HolderOrWaiter(PermitQueue.this.locks.instanceId(), token));
			lease.begin(begun);
			caller.tell(new AcquireResult.Acquired(begun));
		}

		@Override
		public void foundTaken(@Nullable HolderOrWaiter named) {
			if (named != null) {
				PermitQueue.this.lastHolder = named;
			}
		}

		private void failed(AcquireResult result) {
			this.state = State.IDLE;
			if (result instanceof AcquireResult.Closed) {
				close();
			}
			else if (result instanceof AcquireResult.Contended) {
				available();
				this.takenAt = now();
				PermitQueue.this.crowded = true;
				// Other instances are taking permits, so the last survey is outdated
				PermitQueue.this.probablyFree.clear();
				PermitQueue.this.queues.warnIfOthersHaveMore(PermitQueue.this.key);
			}
			else {
				unavailable(result);
			}
			advance();
		}

		@Override
		public void ended(CallerLease ended) {
			PermitQueue.this.locks.thread().run(() -> pass(ended), () -> ended.lease().release(ended.keptNanos()));
		}

		/** Hands off or releases the lease that its holder has ended. */
		private void pass(CallerLease ended) {
			HandOverPolicy policy = PermitQueue.this.locks.policy();
			boolean mayStay = ended == this.holder && policy.mayHandOffPermit(ended, now() - this.grantedAt);
			QueuedCaller next = mayStay ? PermitQueue.this.callers.takeFirst() : null;
			if (next != null) {
				handTo(next, ended.lease(), policy.nextToken(ended));
				ended.confirmReleased();
				advance();
			}
			else {
				// One task does both, so the release and the next request share a batch
				ended.lease().release(ended.keptNanos());
				vacate(ended);
			}
		}

		@Override
		public void lost(CallerLease lost) {
			PermitQueue.this.locks.thread().run(() -> vacate(lost));
		}

		private void vacate(CallerLease former) {
			if (former == this.holder) {
				this.holder = null;
				this.state = State.IDLE;
				PermitQueue.this.probablyFree.addFirst(this);
				advance();
			}
		}

		@Override
		public void contended(QuorumLease lease) {
			lease.markContended();
		}

	}

}
