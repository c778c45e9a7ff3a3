package io.quorumlock.simulation;

import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.LockEngine;
import io.quorumlock.quorum.acquire.AcquireResult;

/**
 * One instance that is called for a job every five seconds, as by a scheduler, and runs
 * it unless another instance has: by the same steps as a scheduled method of the
 * auto-configuration.
 */
final class SimulatedJob {

	private static final long MILLI = 1_000_000;

	private static final long PERIOD = 5000 * MILLI;

	/** How long the job takes at most. */
	static final Duration LONGEST_RUN = Duration.ofSeconds(2);

	private static final LeaseRequest LOCK = LeaseRequest.of("job");

	private final World world;

	private final SplittableRandom random;

	private final SimulatedProcess process;

	private final LockEngine engine;

	private final JobRecord record;

	/** The last time for which this instance was called. */
	private long due;

	private boolean busy;

	private boolean stopping;

	SimulatedJob(World world, SimulatedProcess process, LockEngine engine, JobRecord record) {
		this.world = world;
		this.random = world.random().split();
		this.process = process;
		this.engine = engine;
		this.record = record;
	}

	/** Waits for the next time at which the job is due. */
	void work() {
		long next = this.world.now() / PERIOD + 1;
		this.process.schedule(next * PERIOD - this.world.now(), () -> {
			if (!this.stopping) {
				this.due = Math.max(this.due, next);
				ask(Duration.ZERO);
				work();
			}
		});
	}

	/** Is called no more, but ends what it was called for. */
	void stop() {
		this.stopping = true;
	}

	void checkEnd() {
		if (this.process.isActive()) {
			this.record.requireDone(this.due, this.process);
		}
	}

	private void ask(Duration wait) {
		if (this.busy) {
			return;
		}
		this.busy = true;
		this.engine.acquire(LOCK, wait, (result) -> {
			if (result instanceof AcquireResult.Acquired acquired) {
				look(acquired.lease());
			}
			else if (result instanceof AcquireResult.Contended || result instanceof AcquireResult.Unavailable) {
				askAgain();
			}
		});
	}

	private void askAgain() {
		this.process.schedule(50 * MILLI, () -> {
			this.busy = false;
			ask(Duration.ofSeconds(1));
		});
	}

	private void look(Lease lease) {
		long known = this.record.saved();
		lease.checkpoint("job").readAsync().whenComplete((saved, failure) -> later(() -> {
			// The process may have been paused since the answer came
			if (failure != null || !lease.isHeld()) {
				lease.release();
				askAgain();
			}
			else {
				this.record.read(last(saved));
				decide(lease, last(saved), known);
			}
		}));
	}

	private void decide(Lease lease, long last, long known) {
		if (last < this.due) {
			run(lease, known);
		}
		else {
			lease.release();
			this.busy = false;
		}
	}

	private static long last(Optional<Checkpoint.Saved> saved) {
		return saved.map(Checkpoint.Saved::text).map(Long::parseLong).orElse(0L);
	}

	private void run(Lease lease, long known) {
		this.record.begins(this.due, known, lease, this.process);
		this.process.schedule(this.random.nextLong(LONGEST_RUN.toNanos()), () -> {
			long until = this.due;
			lease.checkpoint("job")
				.saveAsync(Long.toString(until), Duration.ofDays(1))
				.whenComplete((done, failure) -> later(() -> {
					if (failure == null) {
						this.record.ended(until, lease);
					}
					lease.release();
					askAgain();
				}));
		});
	}

	/** A violation would be lost in a stage. */
	private void later(Runnable task) {
		this.world.schedule(0, () -> this.process.run(task));
	}

}
