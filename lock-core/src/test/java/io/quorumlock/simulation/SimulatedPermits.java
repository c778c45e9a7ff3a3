package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.engine.LockEngine;

/** Callers on all instances that compete for the permits of one lock. */
final class SimulatedPermits {

	private static final long MILLI = 1_000_000;

	private static final int PERMITS = 2;

	private final Oracle oracle;

	private final LeaseRequest request;

	private final Map<Lease, SimulatedProcess> holders = new LinkedHashMap<>();

	private final List<SimulatedProcess> unanswered = new ArrayList<>();

	private boolean stopping;

	SimulatedPermits(Variant variant, Oracle oracle) {
		this.oracle = oracle;
		this.request = LeaseRequest.of("partner").withPermits(variant.permits(PERMITS));
	}

	/**
	 * One more caller, which asks again and again: without a wait, with one, and
	 * sometimes gives up.
	 */
	void work(SimulatedProcess process, LockEngine engine, SplittableRandom random) {
		process.schedule(random.nextLong(3000 * MILLI), () -> {
			if (this.stopping) {
				return;
			}
			boolean givesUp = random.nextInt(5) == 0;
			if (!givesUp) {
				this.unanswered.add(process);
			}
			Runnable giveUp = engine.acquire(this.request, Duration.ofMillis(400L * random.nextInt(3)), (result) -> {
				if (!givesUp) {
					this.unanswered.remove(process);
				}
				if (result instanceof AcquireResult.Acquired acquired) {
					granted(acquired.lease(), process);
					process.schedule(random.nextLong(1000 * MILLI), () -> {
						this.holders.remove(acquired.lease());
						this.oracle.release(acquired.lease(), process, List.of());
					});
				}
			});
			if (givesUp) {
				process.schedule(random.nextLong(5 * MILLI), giveUp);
			}
			work(process, engine, random);
		});
	}

	private void granted(Lease lease, SimulatedProcess process) {
		this.holders.put(lease, process);
		long held = this.holders.entrySet()
			.stream()
			.filter((each) -> !each.getValue().isDead()
					&& EngineAccess.wouldBeHeld(each.getKey(), each.getValue().clock()))
			.count();
		if (held > PERMITS && this.oracle.conditions().isExclusive()) {
			throw new Violation("I14", held + " hold a lock with " + PERMITS + " permits");
		}
	}

	void stop() {
		this.stopping = true;
	}

	void checkEnd() {
		if (this.unanswered.stream().anyMatch((process) -> !process.isDead())) {
			throw new Violation("I14", "A caller still waits for a permit on one of " + this.unanswered);
		}
	}

}
