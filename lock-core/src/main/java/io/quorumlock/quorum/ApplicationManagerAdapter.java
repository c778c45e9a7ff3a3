package io.quorumlock.quorum;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.quorum.engine.ActionContext;
import io.quorumlock.quorum.engine.LockManagerInternals;
import io.quorumlock.status.NodeSyncStatus;
import io.quorumlock.time.EngineBreakdown;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a lock manager of the application, which has only the methods of
 * {@link LockManager}. It may be an implementation of its own, a mock, or a decorator or
 * proxy of the library's lock manager.
 */
record ApplicationManagerAdapter(LockManager locks) implements LockManagerInternals {

	@Override
	public Lease acquire(LeaseRequest request, List<String> legacyKeys) throws InterruptedException {
		return this.locks.acquire(withFirstOf(legacyKeys, request));
	}

	@Override
	public CompletionStage<Lease> acquireAsync(LeaseRequest request, List<String> legacyKeys) {
		return this.locks.acquireAsync(withFirstOf(legacyKeys, request));
	}

	private static LeaseRequest withFirstOf(List<String> legacyKeys, LeaseRequest request) {
		if (legacyKeys.isEmpty()) {
			return request;
		}
		LockName plain = request.lock();
		LockName lock = new LockName(plain.name(), List.of(plain.keys().get(0), legacyKeys.get(0)), plain.scope());
		return new LeaseRequest(lock, request.leaseTime(), request.waitTime(), request.maxHold(), request.minHold(),
				request.retain(), request.permits());
	}

	@Override
	public SharedLease share(Lease lease) {
		return new SharedLease(this.locks, lease);
	}

	@Override
	public void detach(Lease lease) {
	}

	@Override
	public @Nullable Duration maxHold(LeaseRequest request) {
		return request.maxHold();
	}

	@Override
	public boolean hasNoStore() {
		return false;
	}

	@Override
	public Map<String, NodeSyncStatus> syncStatus() {
		return Map.of();
	}

	@Override
	public EngineBreakdown breakdown() {
		return EngineBreakdown.NEVER;
	}

	@Override
	public @Nullable String serverConflict() {
		return null;
	}

	@Override
	public void executeIn(Supplier<? extends ActionContext> context) {
	}

	@Override
	public void confirmReleases() {
	}

	@Override
	public void onClose(Runnable task) {
	}

}
