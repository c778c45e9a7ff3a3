package io.quorumlock.quorum.readwrite;

import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quorumlock.LockName;
import io.quorumlock.internal.ReadWriteLockNames;
import io.quorumlock.quorum.lease.QuorumLease;

/**
 * Decides when readers and writers may go on. The rules are overridable methods so that
 * the simulation can break each rule and show that it is needed.
 */
public class ReadWriteRules {

	private static final long OPEN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

	/**
	 * Returns the reader slot that an instance asks for first. Instances should differ in
	 * it.
	 */
	int firstSlot(String instanceId) {
		return 1 + Math.floorMod(instanceId.hashCode(), ReadWriteLockNames.READER_SLOTS);
	}

	/** Returns the slots that a writer takes. */
	List<LockName> slotsOfWriter(LockName lock) {
		return ReadWriteLockNames.readerSlots(lock);
	}

	/**
	 * Returns the lock that a writer takes last. It excludes plain holders, has the
	 * checkpoints, and gives the writer its token.
	 */
	LockName lockOfWriter(LockName lock) {
		return lock;
	}

	/**
	 * Returns whether a writer may ask for the lock itself. If it did so earlier, it
	 * would keep out the readers whose slot it is waiting for.
	 */
	boolean mayAskForLock(int missingSlots) {
		return missingSlots == 0;
	}

	/** Returns whether a writer that has the lock itself may begin. */
	boolean mayWrite(int missingSlots) {
		return missingSlots == 0;
	}

	/** Returns the slots with whose loss a writer loses its lease. */
	List<QuorumLease> vital(List<QuorumLease> slots) {
		return List.copyOf(slots);
	}

	/**
	 * Returns the slots that a writer releases when it ends.
	 * @param begun whether the writer has held the lock, instead of giving up before
	 */
	List<QuorumLease> toRelease(List<QuorumLease> slots, boolean begun) {
		return List.copyOf(slots);
	}

	/**
	 * Returns how long readers may join after a clear poll. The message that a writer
	 * waits ends this time early, but the message may be lost.
	 */
	long openNanos() {
		return OPEN_NANOS;
	}

	/** Returns whether a poll keeps all readers out, because the lock has a holder. */
	boolean seesHolder(ReadWritePoll poll) {
		return !poll.isLockFree();
	}

	/** Returns whether a poll shows a writer for which the readers must make way. */
	boolean seesWriter(ReadWritePoll poll) {
		return !poll.isGateFree();
	}

	/**
	 * Returns whether a slot that has served nobody yet admits the waiting readers
	 * although a writer is at the gate. Otherwise a line of writers would starve them.
	 * Each writer is overtaken only once, because a node does not pass the slot on to a
	 * writer that cannot receive messages.
	 * @param gateToken the token of the writer at the gate, or 0 if it is not known
	 * @param lastWriter the token of the writer for which the readers last made way
	 */
	boolean overtakes(long gateToken, long lastWriter) {
		return gateToken == 0 || gateToken != lastWriter;
	}

	/**
	 * Returns whether a slot that still has earlier readers admits the stopped readers,
	 * because the writer that stopped them has given up. Otherwise a writer that tries
	 * again and again would starve them for as long as one reader is slow.
	 * @param gateToken the token of the writer at the gate, or 0 if it is not known
	 * @param lastWriter the token of the writer that has stopped the readers, or 0
	 */
	boolean hasGivenUp(long gateToken, long lastWriter) {
		return gateToken != 0 && lastWriter != 0 && gateToken != lastWriter;
	}

	/**
	 * Returns whether waiting readers that find their slot taken try another slot. If a
	 * writer has gone without leaving them the slot, other readers hold it or come first.
	 * @param writers how many writers the readers have seen at the gate while they waited
	 */
	boolean changesSlot(int writers) {
		return writers > 1;
	}

	/** Returns whether a slot with so many readers may be released. */
	boolean mayLeave(int readers) {
		return readers == 0;
	}

	/**
	 * Reacts to the loss of one reader's lease, as by its maximum hold time. The slot
	 * goes on serving the other readers.
	 */
	void readerLost(QuorumLease slot) {
	}

}
