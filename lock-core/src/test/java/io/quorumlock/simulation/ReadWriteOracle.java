package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.LossCause;
import io.quorumlock.internal.ReadWriteLockNames;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.lease.CallerLease;

/**
 * Checks the invariants of a read-write lock. The {@link Oracle} checks those of any lock
 * for the writers and the plain holders.
 * <ul>
 * <li>W1: a writer holds the lock alone, and its token is above those of earlier readers.
 * <li>W2: while a writer holds the lock, no quorum can grant a slot to another instance.
 * <li>W3: no reader enters while a plain holder has held the lock for longer than a poll
 * lasts.
 * <li>W4: a reader holds the lock until it releases it or is told of its loss, once.
 * Without faults, only its own maximum hold time ends it.
 * <li>W5: without faults, neither side starves.
 * <li>W6: in the end, no caller waits and no instance keeps anything.
 * </ul>
 */
final class ReadWriteOracle {

	private static final long MILLI = 1_000_000;

	private static final LockName LOCK = LockName.of("tenant", "7");

	private static final List<String> READER_SLOTS = ReadWriteLockNames.readerSlots(LOCK)
		.stream()
		.map((readerSlot) -> "sim/" + readerSlot)
		.toList();

	private final World world;

	private final Plan plan;

	private final Oracle oracle;

	private final List<Hold> open = new ArrayList<>();

	private final List<Hold> lost = new ArrayList<>();

	private long highestOfReaders;

	ReadWriteOracle(World world, Plan plan, Oracle oracle) {
		this.world = world;
		this.plan = plan;
		this.oracle = oracle;
	}

	/**
	 * Returns whether all nodes and instances work all the time. Otherwise, calls may
	 * fail and leases may be lost (guarantees.adoc#failures).
	 */
	boolean isCalm() {
		return EnumSet.of(Fault.DRIFT, Fault.SKEW, Fault.DEAFNESS).containsAll(this.plan.faults());
	}

	Question asked(LeaseRequest request, SimulatedProcess process) {
		return new Question(request, process, this.oracle.highestToken("sim/" + LOCK));
	}

	Hold granted(Question question, Lease lease) {
		LockAccess access = lease.access();
		Hold hold = new Hold(question, lease, this.world.now(), (access == LockAccess.SHARED) ? List.of()
				: this.oracle.granted(lease, question.process(), question.highestToken()), new AtomicInteger());
		this.world.note(() -> "granted as %s: %s to %s".formatted(access, lease, question.process()));
		lease.onLost(() -> lost(hold));
		if (this.oracle.conditions().isExclusive() && hold.isHeld()) {
			this.open.stream().filter(Hold::isHeld).forEach((other) -> requireCompatible(hold, other));
			if (access == LockAccess.EXCLUSIVE) {
				requireTokenAboveReaders(lease);
				requireReaderSlots(hold);
			}
			else if (access == LockAccess.SHARED) {
				this.highestOfReaders = Math.max(this.highestOfReaders, lease.fencingToken().value());
			}
		}
		this.open.add(hold);
		return hold;
	}

	private void requireCompatible(Hold hold, Hold other) {
		LockAccess access = hold.lease().access();
		LockAccess others = other.lease().access();
		if (access == LockAccess.EXCLUSIVE || others == LockAccess.EXCLUSIVE) {
			throw new Violation("W1", "%s was granted as %s while %s held it as %s".formatted(hold.lease(), access,
					other.question().process(), others));
		}
		// guarantees.adoc#guarantees: a plain holder and a reader are not promised to
		// exclude each other, so W3 checks only that the reader notices the holder soon
		if (isCalm() && access == LockAccess.SHARED && others == LockAccess.PLAIN
				&& this.world.now() - other.since() > 550 * MILLI) {
			throw new Violation("W3", hold.lease() + " was granted to a reader beside a plain holder");
		}
	}

	private void requireTokenAboveReaders(Lease writer) {
		if (writer.fencingToken().value() <= this.highestOfReaders
				&& this.oracle.isRemembered(READER_SLOTS, this.highestOfReaders)) {
			throw new Violation("W1", writer + " is not above the token " + this.highestOfReaders + " of a reader");
		}
	}

	/** Checks the slots now, and again and again while the writer holds the lock. */
	private void requireReaderSlots(Hold writer) {
		if (!writer.isHeld()) {
			return;
		}
		for (String readerSlot : READER_SLOTS) {
			if (this.oracle.conditions().isExclusive()
					&& this.oracle.couldGrantToAnother(readerSlot, writer.question().process())) {
				throw new Violation("W2", readerSlot + " could be granted although " + writer.lease() + " is held");
			}
		}
		this.world.schedule(100 * MILLI, () -> requireReaderSlots(writer));
	}

	private void lost(Hold hold) {
		hold.signals().incrementAndGet();
		Duration maxHold = hold.question().request().maxHold();
		LossCause cause = ((CallerLease) hold.lease()).lossCause();
		boolean isOwnFault = cause == LossCause.HELD_TOO_LONG && maxHold != null
				&& this.world.now() - hold.since() > maxHold.toNanos() * 0.99;
		if (isCalm() && !isOwnFault) {
			throw new Violation("W4", hold.lease() + " was lost without a fault: " + cause);
		}
	}

	/** Releases a lease, on its own process. */
	void release(Hold hold) {
		this.open.remove(hold);
		Lease lease = hold.lease();
		// Asking a lease that is over would end it, and leave nothing for the release to
		// notice
		if (hold.isHeld() && !lease.isHeld() && !EngineAccess.hasEnded(lease)) {
			throw new Violation("W4", lease + " is not held, but was neither released nor lost");
		}
		if (!hold.isHeld()) {
			this.lost.add(hold);
		}
		this.oracle.release(lease, hold.question().process(), hold.records());
	}

	void checkEnd() {
		for (Hold hold : this.lost) {
			if (!hold.question().process().isDead() && hold.signals().get() != 1) {
				throw new Violation("W4", hold.lease() + " was told of its loss " + hold.signals() + " times");
			}
		}
	}

	/** A request, with the highest token of the lock at the time when it was made. */
	record Question(LeaseRequest request, SimulatedProcess process, long highestToken) {
	}

	/** A lease, with what the {@link Oracle} knows of it and its signals of a loss. */
	record Hold(Question question, Lease lease, long since, List<HeldRecord> records, AtomicInteger signals) {

		boolean isHeld() {
			return !this.question.process().isDead()
					&& EngineAccess.wouldBeHeld(this.lease, this.question.process().clock());
		}

	}

}
