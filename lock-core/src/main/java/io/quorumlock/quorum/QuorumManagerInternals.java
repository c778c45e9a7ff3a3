package io.quorumlock.quorum;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.quorum.engine.ActionContext;
import io.quorumlock.quorum.engine.LockManagerInternals;
import io.quorumlock.quorum.legacy.LegacyKeyStrategy;
import io.quorumlock.status.NodeSyncStatus;
import io.quorumlock.time.EngineBreakdown;
import org.jspecify.annotations.Nullable;

/**
 * The internals of the library's lock manager. The manager does not implement the
 * interface itself, because its methods would then be public. A proxy of the manager
 * would also have them, and would share leases in the name of its target.
 */
record QuorumManagerInternals(QuorumLockManager locks) implements LockManagerInternals {

	@Override
	public Lease acquire(LeaseRequest request, List<String> legacyKeys) throws InterruptedException {
		return legacyKeys.isEmpty() ? this.locks.acquire(request)
				: this.locks.acquireUnwatched(request, LegacyKeyStrategy.of(request, legacyKeys));
	}

	@Override
	public CompletionStage<Lease> acquireAsync(LeaseRequest request, List<String> legacyKeys) {
		return legacyKeys.isEmpty() ? this.locks.acquireAsync(request)
				: this.locks.acquireAsync(request, LegacyKeyStrategy.of(request, legacyKeys));
	}

	@Override
	public SharedLease share(Lease lease) {
		return this.locks.share(lease);
	}

	@Override
	public void detach(Lease lease) {
		this.locks.detach(lease);
	}

	@Override
	public @Nullable Duration maxHold(LeaseRequest request) {
		return this.locks.engine().settings().maxHold(request);
	}

	@Override
	public boolean hasNoStore() {
		// A mock has no engine
		return Optional.ofNullable(this.locks.engine()).filter((engine) -> engine.store().isMissing()).isPresent();
	}

	@Override
	public Map<String, NodeSyncStatus> syncStatus() {
		return Optional.ofNullable(this.locks.engine()).map((engine) -> engine.monitor().syncStatus()).orElse(Map.of());
	}

	@Override
	public EngineBreakdown breakdown() {
		return Optional.ofNullable(this.locks.engine())
			.map((engine) -> engine.timers().breakdown())
			.orElse(EngineBreakdown.NEVER);
	}

	@Override
	public @Nullable String serverConflict() {
		return Optional.ofNullable(this.locks.engine()).map((engine) -> engine.monitor().serverConflict()).orElse(null);
	}

	@Override
	public void executeIn(Supplier<? extends ActionContext> context) {
		this.locks.executeIn(context.get());
	}

	@Override
	public void confirmReleases() {
		this.locks.confirmReleases();
	}

	@Override
	public void onClose(Runnable task) {
		this.locks.onClose(task);
	}

}
