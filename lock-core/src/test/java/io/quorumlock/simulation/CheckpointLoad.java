package io.quorumlock.simulation;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.LockScope;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.simulation.ChangingQuorum.Instance;

/**
 * Reads and saves checkpoints in a {@link NodeChangeHistory}. A few are used all the
 * time, and the others so rarely that only the copying brings them to a new node. Calls
 * may fail here, because several faults may strike at once. A {@link OneFaultHistory}
 * checks that they do not with one.
 */
final class CheckpointLoad {

	static final int NAMES = 12;

	private final SavedStateOracle oracle;

	private final World world;

	private final SplittableRandom random;

	private long saves;

	CheckpointLoad(SavedStateOracle oracle, World world) {
		this.oracle = oracle;
		this.world = world;
		this.random = world.random().split();
	}

	void work(Instance instance) {
		instance.process.schedule(this.random.nextLong(6 * ChangingQuorum.SECOND), () -> {
			use(instance, this.random.nextInt((this.random.nextInt(8) == 0) ? NAMES : 2));
			work(instance);
		});
	}

	void use(Instance instance, int index) {
		use(instance, index, () -> {
		});
	}

	void use(Instance instance, int index, Runnable beforeSave) {
		LockName lock = new LockName("name" + index, List.of(),
				(index % 4 == 3) ? LockScope.GLOBAL : LockScope.APPLICATION);
		String name = instance.engine.settings().fullName(lock);
		long before = this.oracle.token(name);
		instance.engine.acquire(LeaseRequest.of(lock), Duration.ZERO, (result) -> {
			if (result instanceof AcquireResult.Acquired acquired) {
				this.oracle.granted(name, EngineAccess.grantedToken(acquired.lease()), before);
				hold(acquired.lease(), name, beforeSave);
			}
		});
	}

	private void hold(Lease lease, String name, Runnable beforeSave) {
		Checkpoint checkpoint = lease.checkpoint(SavedStateOracle.KEY);
		Runnable save = () -> {
			beforeSave.run();
			long value = ++this.saves;
			checkpoint.saveAsync(Long.toString(value), Duration.ofDays(7))
				.thenRun(() -> this.oracle.saved(name, value))
				.whenComplete((done, failure) -> lease.release());
		};
		long before = this.oracle.value(name);
		checkpoint.readAsync().whenComplete((found, failure) -> {
			if (failure == null) {
				// A future would swallow the violation
				long value = found.map((saved) -> Long.parseLong(saved.text())).orElse(0L);
				this.world.schedule(0, () -> this.oracle.read(name, value, before));
			}
			save.run();
		});
	}

}
