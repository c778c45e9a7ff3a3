package io.quorumlock.spring.schedule.repository;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of the store if the application has replaced the lock manager with its
 * own. A job then reaches its runs only through the leases of that manager, so queries
 * find nothing, and the control locks exclude nobody.
 */
final class NoJobStore implements JobStore {

	@Override
	public String instance() {
		return "unknown";
	}

	@Override
	public boolean grantsShortLeases() {
		return false;
	}

	@Override
	public boolean hasSeveralNodes() {
		return false;
	}

	@Override
	public boolean canBeQueried() {
		return false;
	}

	@Override
	public Duration catchUpWait() {
		return Duration.ZERO;
	}

	@Override
	public void requirePauses(String job) {
		throw new IllegalStateException(
				"Job " + job + " cannot be paused or resumed, because the application has replaced the "
						+ "LockManager of the starter. Remove your own LockManager bean to use pauses");
	}

	@Override
	public void inOneBatch(Runnable requests) {
		requests.run();
	}

	@Override
	public <T> T await(CompletableFuture<T> answer) {
		return Futures.await(answer);
	}

	@Override
	public CompletableFuture<Void> controlLock(String key, Consumer<Lease> holder) {
		holder.accept(LeaseScope.unlocked());
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public void tryLock(LockName lock, Duration wait, Consumer<@Nullable Lease> holder) {
		holder.accept(null);
	}

	@Override
	public CompletableFuture<Optional<Checkpoint.Saved>> query(LockName lock, String key) {
		return CompletableFuture.completedFuture(Optional.empty());
	}

	@Override
	public CompletableFuture<Optional<OwnerReport>> owner(LockName lock) {
		return CompletableFuture.completedFuture(Optional.empty());
	}

}
