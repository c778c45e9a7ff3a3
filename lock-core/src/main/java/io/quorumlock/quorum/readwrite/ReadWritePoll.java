package io.quorumlock.quorum.readwrite;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.LockName;
import io.quorumlock.internal.ReadWriteLockNames;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.FreeLockFinder;
import io.quorumlock.status.HolderOrWaiter;

/**
 * A poll, which has what the nodes say in one round trip about the gate and the lock
 * itself, and optionally about the reader slots. A poll is only a hint, on which
 * exclusion never depends.
 *
 * @param sentAt when the question was sent, on the monotonic clock
 */
record ReadWritePoll(long sentAt, FreeLockFinder.Survey survey) {

	private static final int LOCK = 0;

	private static final int GATE = 1;

	private static final String LIMIT = "A read-write lock can have readers on at most "
			+ ReadWriteLockNames.READER_SLOTS + " instances at a time for each key, and ";

	private static final AcquireResult NO_SLOT = new AcquireResult.Contended(Duration.ZERO, Duration.ZERO, null,
			LIMIT + "that many are reading now. If they read all the time, waiting does not help, so use more keys "
					+ "or fewer instances");

	/** The refusal for a reader whose time runs out while it goes from slot to slot. */
	static final AcquireResult SLOTS_TAKEN = new AcquireResult.Contended(Duration.ZERO, Duration.ZERO, null,
			LIMIT + "the places that this instance has tried were taken");

	/**
	 * Asks the nodes, and later calls exactly one of the consumers on the engine thread.
	 */
	static void take(LockName lock, boolean withSlots, ReadWriteLocks locks, Consumer<ReadWritePoll> seen,
			Consumer<AcquireResult> failed) {
		List<LockName> parts = new ArrayList<>(List.of(lock, ReadWriteLockNames.gate(lock)));
		if (withSlots) {
			parts.addAll(ReadWriteLockNames.readerSlots(lock));
		}
		long sentAt = locks.thread().nanos();
		locks.finder().survey(parts, (survey) -> seen.accept(new ReadWritePoll(sentAt, survey)), failed);
	}

	boolean isLockFree() {
		return this.survey.isFree(LOCK);
	}

	boolean isGateFree() {
		return this.survey.isFree(GATE);
	}

	/**
	 * Returns the token that identifies the writer at the gate, or 0 if none is known.
	 */
	long gateToken() {
		HolderOrWaiter writer = this.survey.holders().apply(GATE);
		return (writer != null) ? writer.token() : 0;
	}

	/** Returns the preferred slot if it is free, or else any free slot, or else 0. */
	int freeSlot(int preferred) {
		return this.survey.isFree(GATE + preferred) ? preferred
				: this.survey.free()
					.stream()
					.mapToInt((free) -> free.index() - GATE)
					.filter((slot) -> slot > 0)
					.findFirst()
					.orElse(0);
	}

	/** Returns the refusal for a reader that this poll has stopped. */
	AcquireResult refusal() {
		if (!isLockFree()) {
			return new AcquireResult.Contended(Duration.ZERO, Duration.ZERO, this.survey.holders().apply(LOCK),
					"A writer holds the lock");
		}
		if (isGateFree()) {
			return NO_SLOT;
		}
		// The writer at the gate does not hold the lock yet
		HolderOrWaiter writer = this.survey.holders().apply(GATE);
		return new AcquireResult.Contended(Duration.ZERO, Duration.ZERO, null,
				"A writer " + ((writer != null) ? "on instance '" + writer.instanceId() + "' " : "")
						+ "waits for earlier readers, and new readers wait behind it");
	}

}
