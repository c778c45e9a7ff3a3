package io.quorumlock.quorum.queue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.LockName;
import io.quorumlock.LockStatus;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.QuorumRequest;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.QuorumLease;
import org.jspecify.annotations.Nullable;

/**
 * The callers of this process that want one of the permits of a lock, first come first
 * served. Each permit is an ordinary lock. One after the other is tried, and those that
 * are taken are waited for, so that the first caller gets whichever is free first.
 * Confined to the engine's thread.
 */
final class PermitQueue {

	/** For how long a permit is waited for at least, as further callers may come. */
	private static final long SHORTEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Key key;

	private final PermitQueues queues;

	private final List<Slot> slots;

	private final WaitingCallers waiting;

	/**
	 * Those who do not wait, or no longer: they stay until each permit has been tried.
	 */
	private final Deque<QueuedCaller> passing = new ArrayDeque<>();

	/** Why the last request failed, unless that was another holder. */
	private @Nullable AcquireResult failure;

	PermitQueue(Key key, PermitQueues queues) {
		this.key = key;
		this.queues = queues;
		this.slots = IntStream.rangeClosed(1, key.permits()).mapToObj(Slot::new).toList();
		this.waiting = new WaitingCallers(queues.thread(), queues.policy(), this::expire);
	}

	void enter(QueuedCaller caller) {
		if (caller.waits()) {
			this.waiting.add(caller);
		}
		else {
			this.passing.add(caller);
		}
		advance();
	}

	void removeThoseWhoLeft() {
		this.waiting.removeThoseWhoLeft();
		this.passing.removeIf(QueuedCaller::isOver);
		advance();
	}

	private void expire() {
		this.passing.addAll(this.waiting.removeOverdue());
		advance();
	}

	private void advance() {
		for (Slot slot : this.slots) {
			// The more are taken, the more are tried at once
			if (slot.state == State.IDLE && callers() > 0
					&& count(State.TRYING) < callers() + count(State.WAITING) / 2) {
				slot.ask(0);
			}
		}
		while (!this.passing.isEmpty() && callers() > count(State.TRYING)) {
			refuse(this.passing.removeLast());
		}
		if (callers() == 0) {
			this.waiting.stop();
			this.slots.forEach(Slot::withdraw);
			if (count(State.HELD) == 0) {
				this.queues.idle(this.key, this);
			}
		}
	}

	private void refuse(QueuedCaller caller) {
		if (this.failure != null) {
			caller.refuse(this.failure);
		}
		else {
			caller.refuse(Duration.ZERO, null);
		}
	}

	private int callers() {
		return this.waiting.size() + this.passing.size();
	}

	private int count(State state) {
		int count = 0;
		for (Slot slot : this.slots) {
			count += (slot.state == state) ? 1 : 0;
		}
		return count;
	}

	private @Nullable QueuedCaller takeFirst() {
		QueuedCaller first;
		do {
			first = (this.waiting.first() != null) ? this.waiting.removeFirst() : this.passing.poll();
		}
		while (first != null && !first.take());
		return first;
	}

	/**
	 * One line for each permit that is held here, the first with those who wait. From any
	 * thread.
	 */
	Stream<LockStatus> status() {
		return this.slots.stream().map((slot) -> {
			CallerLease holder = slot.holder;
			return new LockStatus(this.key.lock().permit(slot.number), (holder != null) ? holder.status() : null,
					(slot.number == 1) ? callers() : 0);
		}).filter((status) -> status.holding() != null || status.waiting() > 0);
	}

	void close() {
		this.passing.addAll(this.waiting.removeAll());
		while (!this.passing.isEmpty()) {
			this.passing.remove().refuse(new AcquireResult.Closed());
		}
	}

	/** What the callers of a queue have in common. */
	record Key(LockName lock, int permits, Duration leaseTime) {
	}

	private enum State {

		IDLE, TRYING, WAITING, HELD

	}

	/** One permit, as this process sees it. */
	private final class Slot implements CallerLease.EndHandler {

		private final int number;

		private State state = State.IDLE;

		private long fence;

		private long requests;

		private Runnable withdrawal = () -> {
		};

		private volatile @Nullable CallerLease holder;

		Slot(int number) {
			this.number = number;
		}

		void ask(long waitNanos) {
			Key key = PermitQueue.this.key;
			this.state = (waitNanos > 0) ? State.WAITING : State.TRYING;
			long request = ++this.requests;
			Runnable cancellation = PermitQueue.this.queues.acquisitions()
				.acquire(new QuorumRequest(key.lock().permit(this.number), key.leaseTime(), Duration.ofNanos(waitNanos),
						this.fence, 1, true), this::granted, this::failed);
			// It may have failed at once, and been followed by the next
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
			PermitQueue.this.failure = null;
			this.fence = lease.fence();
			QueuedCaller caller = takeFirst();
			this.state = (caller != null) ? State.HELD : State.IDLE;
			if (caller != null) {
				CallerLease begun = new CallerLease(lease, lease.token(), caller.request(), this, caller.holder());
				this.holder = begun;
				lease.begin(begun);
				caller.tell(new AcquireResult.Acquired(begun));
			}
			else {
				lease.release(0);
			}
			advance();
		}

		private void failed(AcquireResult result) {
			this.state = State.IDLE;
			if (result instanceof AcquireResult.Closed) {
				close();
			}
			else {
				PermitQueue.this.failure = (result instanceof AcquireResult.Contended) ? null : result;
				PermitQueue.this.queues.lookForMore(PermitQueue.this.key);
				QueuedCaller first = PermitQueue.this.waiting.first();
				ask(Math.max(SHORTEST_WAIT_NANOS, (first != null) ? first.leftNanos() : 0));
			}
			advance();
		}

		@Override
		public void ended(CallerLease ended) {
			Runnable release = () -> ended.lease().release(ended.keptNanos());
			// In one task, so that the release and the next request share a round trip
			PermitQueue.this.queues.thread().run(() -> {
				release.run();
				vacate(ended);
			}, release);
		}

		@Override
		public void lost(CallerLease lost) {
			PermitQueue.this.queues.thread().run(() -> vacate(lost));
		}

		private void vacate(CallerLease former) {
			if (former == this.holder) {
				this.holder = null;
				this.state = State.IDLE;
				advance();
			}
		}

		@Override
		public void wanted(QuorumLease lease) {
			lease.want();
		}

	}

}
