package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.engine.LockEngine;

/** Callers on all instances that read and write under one lock. */
final class SimulatedReadersAndWriters {

	private static final long MILLI = 1_000_000;

	/**
	 * How long the weaker side of a heavy load may have to wait. Without messages, a slot
	 * stays open for half a second, and a grant is noticed up to half a second late. A
	 * call may meet each of these delays a few times.
	 */
	private static final Duration LONGEST_WAIT = Duration.ofSeconds(4);

	private final ReadWriteLoad load;

	private final World world;

	private final ReadWriteOracle oracle;

	private final List<Caller> callers = new ArrayList<>();

	/**
	 * The caller that never ends: a reader beside the writer, or beside another reader.
	 */
	private final int slowReader;

	private int instances;

	private boolean hasStrayGrant;

	private boolean stopping;

	SimulatedReadersAndWriters(ReadWriteLoad load, World world, ReadWriteOracle oracle) {
		this.load = load;
		this.world = world;
		this.oracle = oracle;
		this.slowReader = (load == ReadWriteLoad.RETRYING_WRITER) ? 1 + world.random().nextInt(2) : -1;
	}

	/** Starts the callers of one more instance. */
	void work(SimulatedProcess process, LockEngine engine) {
		boolean isFirst = this.instances++ == 0;
		if (this.load == ReadWriteLoad.NONE) {
			return;
		}
		List<LockAccess> sides = switch (this.load) {
			case BUSY_READERS, BUSY_READERS_WITHOUT_CHANNELS ->
				List.of(isFirst ? LockAccess.EXCLUSIVE : LockAccess.SHARED, LockAccess.SHARED, LockAccess.SHARED);
			case LINE_OF_WRITERS -> List.of(LockAccess.EXCLUSIVE, LockAccess.EXCLUSIVE, LockAccess.SHARED);
			case RETRYING_WRITER -> List.of(isFirst ? LockAccess.EXCLUSIVE : LockAccess.SHARED, LockAccess.SHARED);
			default -> (isFirst && this.load == ReadWriteLoad.BESIDE_A_PLAIN_HOLDER) ? List.of(LockAccess.PLAIN)
					: List.of(LockAccess.SHARED, LockAccess.SHARED, anySide(), anySide());
		};
		for (LockAccess side : sides) {
			Caller caller = new Caller(process, engine, side, this.world.random().split());
			this.callers.add(caller);
			caller.rest();
		}
	}

	/**
	 * In some histories, a reader has died after a single node had granted it a slot.
	 * That slot then has fewer votes than the other parts of a writer, and can be lost
	 * alone.
	 */
	void leaveAStrayGrant(Plan plan, List<SimulatedHost> hosts) {
		if (this.load == ReadWriteLoad.MIXED && hosts.size() >= 3 && Math.floorMod(plan.seed(), 8) == 7) {
			this.hasStrayGrant = true;
			SimulatedNode node = hosts.get(0).node();
			SessionId session = new SessionId("stray");
			node.run(List.of(new Operation.Open(session, plan.active().toMillis(), "stray", "stray"),
					new Operation.Acquire(session, 1, "sim/tenant@seat-1/7", node.nowMicros(), 1, false)), 1);
		}
	}

	private LockAccess anySide() {
		return (this.world.random().nextInt(3) == 0) ? LockAccess.EXCLUSIVE : LockAccess.SHARED;
	}

	/** Releases all locks, and acquires no more. */
	void stop() {
		this.stopping = true;
		this.callers.forEach((caller) -> caller.process.run(caller::release));
	}

	void checkEnd() {
		for (Caller caller : this.callers) {
			if (!caller.process.isDead() && (caller.waits || EngineAccess.readOrWritten(caller.engine) > 0)) {
				throw new Violation("W6", "A reader or a writer is left behind on " + caller.process);
			}
		}
		this.oracle.checkEnd();
	}

	/** Asks for one side of the lock, holds it and releases it, again and again. */
	private final class Caller {

		private final SimulatedProcess process;

		private final LockEngine engine;

		private final LockAccess side;

		private final SplittableRandom random;

		/** Whether the caller belongs to the side that could starve the other side. */
		private final boolean busy;

		private boolean waits;

		private ReadWriteOracle.Hold hold;

		Caller(SimulatedProcess process, LockEngine engine, LockAccess side, SplittableRandom random) {
			this.process = process;
			this.engine = engine;
			this.side = side;
			this.random = random;
			this.busy = isHeavy() && (side == LockAccess.EXCLUSIVE) == load().hasBusyWriters();
		}

		private ReadWriteLoad load() {
			return SimulatedReadersAndWriters.this.load;
		}

		private boolean isHeavy() {
			return load().isAboutStarvation();
		}

		private boolean isRetrying() {
			return this.busy && load() == ReadWriteLoad.RETRYING_WRITER;
		}

		void rest() {
			int millis = (this.side == LockAccess.SHARED && !isHeavy()) ? 600 : 2500;
			this.process.schedule(this.busy ? 0 : this.random.nextLong(millis * MILLI), this::ask);
		}

		private void ask() {
			if (SimulatedReadersAndWriters.this.stopping) {
				return;
			}
			LeaseRequest plain = LeaseRequest.of("tenant", "7").withAccess(this.side);
			LeaseRequest request = isHeavy() ? plain : vary(plain);
			Duration wait = isRetrying() ? Duration.ofSeconds(1) : isHeavy() ? LONGEST_WAIT
					: Duration.ofMillis((this.random.nextInt(3) == 0) ? 0 : this.random.nextInt(2000));
			ReadWriteOracle.Question question = SimulatedReadersAndWriters.this.oracle.asked(request, this.process);
			boolean[] over = { false };
			this.waits = true;
			Runnable cancellation = this.engine.acquire(request, wait, (result) -> {
				if (over[0]) {
					throw new Violation("Q", "A caller whose wait had ended was told: " + result);
				}
				over[0] = true;
				this.waits = false;
				answered(question, result);
			});
			if (!isHeavy() && this.random.nextInt(10) == 0) {
				this.process.schedule(this.random.nextLong((this.random.nextBoolean() ? 5 : 300) * MILLI), () -> {
					if (!over[0]) {
						over[0] = true;
						this.waits = false;
						cancellation.run();
						rest();
					}
				});
			}
		}

		private LeaseRequest vary(LeaseRequest request) {
			Duration leaseTime = this.engine.settings().leaseTime();
			LeaseRequest varied = request.withLeaseTime(leaseTime.dividedBy((this.random.nextInt(6) == 0) ? 2 : 1));
			if (this.random.nextInt(4) == 0) {
				varied = varied.withRetain(Duration.ofMillis(1 + this.random.nextInt(1000)));
			}
			if (this.random.nextInt(6) == 0) {
				varied = varied.withMaxHold(Duration.ofMillis(300 + this.random.nextInt(500)));
			}
			if (this.side != LockAccess.SHARED && this.random.nextInt(8) == 0) {
				varied = varied.withMinHold(Duration.ofMillis(1 + this.random.nextInt(SimulatedUser.LONGEST_MIN_HOLD)));
			}
			return varied;
		}

		private void answered(ReadWriteOracle.Question question, AcquireResult result) {
			if (!(result instanceof AcquireResult.Acquired acquired)) {
				if (isHeavy() && !this.busy) {
					throw new Violation("W5",
							"A call for " + this.side + " on " + this.process + " starved: " + result);
				}
				rest();
				return;
			}
			ReadWriteOracle.Hold begun = SimulatedReadersAndWriters.this.oracle.granted(question, acquired.lease());
			this.hold = begun;
			takeAway(acquired.lease());
			this.process.schedule(SimulatedReadersAndWriters.this.stopping ? 0 : holdNanos(), () -> {
				if (this.hold == begun) {
					release();
				}
			});
		}

		/** Operators take the lock away now and then, unless nothing else goes wrong. */
		private void takeAway(Lease lease) {
			if (!SimulatedReadersAndWriters.this.oracle.isCalm() && this.random.nextInt(50) == 0) {
				this.process.schedule(this.random.nextLong(100 * MILLI),
						() -> this.engine.monitor().forceRelease(lease.lock(), lease.fencingToken()));
			}
		}

		private long holdNanos() {
			if (SimulatedReadersAndWriters.this.callers.indexOf(this) == SimulatedReadersAndWriters.this.slowReader) {
				return Duration.ofHours(1).toNanos();
			}
			if (SimulatedReadersAndWriters.this.hasStrayGrant && this.side == LockAccess.EXCLUSIVE) {
				// Long enough for a slot to expire
				return this.random.nextLong(6000 * MILLI);
			}
			int kind = isHeavy() ? 0 : this.random.nextInt(20);
			return this.random.nextLong(((kind < 16) ? 100 : (kind < 19) ? 1000 : 5000) * MILLI);
		}

		void release() {
			ReadWriteOracle.Hold ended = this.hold;
			if (ended != null) {
				this.hold = null;
				SimulatedReadersAndWriters.this.oracle.release(ended);
				rest();
			}
		}

	}

}
