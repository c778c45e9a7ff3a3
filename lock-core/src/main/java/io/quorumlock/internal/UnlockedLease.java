package io.quorumlock.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Checkpoint;
import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * The placeholder lease for code that runs without a lock. It is never held. It has the
 * lowest possible token, which a fenced resource refuses once a real holder has written
 * to it.
 */
final class UnlockedLease implements Lease {

	static final Lease INSTANCE = new UnlockedLease();

	private static final LockName NAME = LockName.of("unlocked");

	private static final FencingToken LOWEST = new FencingToken(1);

	/**
	 * A checkpoint that saves nothing, because without a lock there is no next holder.
	 */
	private static final Checkpoint NOTHING = new Checkpoint() {

		@Override
		public Optional<Saved> read() {
			return Optional.empty();
		}

		@Override
		public CompletionStage<Optional<Saved>> readAsync() {
			return CompletableFuture.completedFuture(Optional.empty());
		}

		@Override
		public void save(String text, Duration retention) {
		}

		@Override
		public CompletionStage<Void> saveAsync(String text, Duration retention) {
			return CompletableFuture.completedFuture(null);
		}

	};

	private UnlockedLease() {
	}

	@Override
	public LockName lock() {
		return NAME;
	}

	@Override
	public FencingToken fencingToken() {
		return LOWEST;
	}

	@Override
	public Duration remaining() {
		return Duration.ZERO;
	}

	@Override
	public boolean isHeld() {
		return false;
	}

	@Override
	public void ensureHeld() {
	}

	@Override
	public void onLost(Runnable callback) {
	}

	@Override
	public boolean extend(@Nullable Duration maxHold, @Nullable Duration minHold) {
		return false;
	}

	@Override
	public Checkpoint checkpoint(String name) {
		return NOTHING;
	}

	@Override
	public CompletionStage<Void> release() {
		return CompletableFuture.completedFuture(null);
	}

	@Override
	public void close() {
	}

	@Override
	public String toString() {
		return "no lease";
	}

}
