package io.quorumlock.quorum.legacy;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.Acquisition;
import io.quorumlock.quorum.acquire.AcquisitionRegistry;
import io.quorumlock.quorum.acquire.FreeLockFinder.FreeLock;
import io.quorumlock.quorum.acquire.QuorumRequest;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.legacy.LegacyKeyChoice.Obstacle;

/**
 * An acquisition that asks for its lock and for one legacy key in each attempt. If an
 * attempt finds them taken, the votes do not tell which of the two is. The acquisition
 * then makes a <em>survey</em> of the lock and of all legacy keys, and either tries a
 * free key or waits for what is in its way. Only the engine thread runs it.
 */
final class LegacyKeyAcquisition extends Acquisition {

	/**
	 * How long a request that found all its legacy keys taken waits for one of them,
	 * before it checks whether another key has become free.
	 */
	private static final long ONE_KEY_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final LegacyKeyChoice choice;

	private final AcquisitionRegistry registry;

	LegacyKeyAcquisition(LegacyKeyChoice choice, QuorumRequest request, AcquisitionRegistry registry,
			Duration storeTimeout, Consumer<QuorumLease> granted, Consumer<AcquireResult> refused) {
		super(request, registry, storeTimeout, granted, refused);
		this.choice = choice;
		this.registry = registry;
	}

	@Override
	protected LockName nextLock() {
		return this.choice.chosen();
	}

	@Override
	protected void foundTaken(Runnable retryOrRefuse) {
		survey(retryOrRefuse);
	}

	private void survey(Runnable retryOrRefuse) {
		endReservation();
		after(Math.max(answerLeftNanos(), this.registry.nodeTimeout().toNanos()),
				() -> end(this.registry.finder().timedOut()));
		this.registry.finder()
			.find(this.choice.candidates(),
					(free) -> surveyed(this.choice.choose(free.stream().map(FreeLock::index).toList()), retryOrRefuse),
					this::surveyFailed);
	}

	private void surveyed(Obstacle obstacle, Runnable retryOrRefuse) {
		if (isOver()) {
			return;
		}
		cancelPause();
		if (obstacle == Obstacle.KEYS) {
			warnOfTakenKeys(this.choice.lock());
		}
		if (obstacle == Obstacle.NONE && this.choice.hasTriesLeft()) {
			attempt();
		}
		else if (obstacle == Obstacle.NONE || leftNanos() <= 0) {
			retryOrRefuse.run();
		}
		else if (obstacle == Obstacle.LOCK) {
			reserve(this.choice.lock());
		}
		else {
			if (leftNanos() > ONE_KEY_NANOS) {
				after(ONE_KEY_NANOS, () -> survey(retryOrRefuse));
			}
			reserve(this.choice.chosen());
		}
	}

	private void surveyFailed(AcquireResult failure) {
		if (isOver()) {
			return;
		}
		cancelPause();
		long left = answerLeftNanos();
		if (left > 0) {
			after(Math.min(left, nextBackoffNanos()), this::attempt);
		}
		else {
			end(failure);
		}
	}

	/** Explains, once for each lock name, why a call does not get a lock that is free. */
	private void warnOfTakenKeys(LockName lock) {
		this.registry.warnOnce()
			.about(lock.name())
			.addKeyValue("lock", lock.name())
			.log("A call cannot get lock '{}' for an array, because the additional keys that it locks for the "
					+ "elements of the array are all taken, either by another instance or by calls for other "
					+ "arrays. Set lock.former-array-keys to false, unless the description of that property says "
					+ "that you still need it", lock.name());
	}

}
