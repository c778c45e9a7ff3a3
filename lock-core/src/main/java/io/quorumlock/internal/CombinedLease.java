package io.quorumlock.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.Checkpoint;
import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * The lease that a call sees if its keys belong to several leases, which are its
 * <em>parts</em>. It has the highest of their tokens, and is lost if any part is lost.
 * <p>
 * The store knows nothing of this lease, and the next holder of one of its keys may get a
 * token below this lease's token. Fences must therefore use {@link #partsOf}. This class
 * is internal and thread-safe.
 */
public final class CombinedLease implements Lease, EngineLease {

	private final LockName lock;

	/** The parts, the one with the highest token first. */
	private final List<SharedLease> parts;

	private final List<Lease> leases;

	/** Each task removes a callback from a part. The list is also the monitor. */
	private final List<Runnable> removals = new ArrayList<>();

	private boolean ended;

	CombinedLease(LockName lock, List<SharedLease> parts) {
		this.lock = lock;
		this.parts = parts.stream()
			.sorted(Comparator.comparing((SharedLease part) -> part.lease().fencingToken()).reversed())
			.toList();
		this.leases = this.parts.stream().map(SharedLease::lease).toList();
	}

	/**
	 * Returns the leases that the store has granted, the one with the highest token
	 * first. For an ordinary lease, that is the lease itself.
	 */
	public static List<Lease> partsOf(Lease lease) {
		return (lease instanceof CombinedLease combined) ? combined.leases : List.of(lease);
	}

	List<SharedLease> parts() {
		return this.parts;
	}

	@Override
	public LockName lock() {
		return this.lock;
	}

	@Override
	public FencingToken fencingToken() {
		return this.leases.get(0).fencingToken();
	}

	@Override
	public int permits() {
		return this.leases.stream().mapToInt(Lease::permits).max().orElseThrow();
	}

	@Override
	public LockAccess access() {
		return this.leases.get(0).access();
	}

	@Override
	public Duration remaining() {
		return this.leases.stream().map(Lease::remaining).min(Comparator.naturalOrder()).orElseThrow();
	}

	@Override
	public boolean isHeld() {
		return this.leases.stream().allMatch(Lease::isHeld);
	}

	@Override
	public void ensureHeld() {
		this.leases.forEach(Lease::ensureHeld);
	}

	@Override
	public void onLost(Runnable callback) {
		AtomicBoolean told = new AtomicBoolean();
		for (SharedLease part : this.parts) {
			SharedLease.LossSubscription lossSubscription = part.onLost(() -> {
				if (!told.getAndSet(true)) {
					callback.run();
				}
			});
			atEnd(() -> {
				// The callback of a lost part may still be on its way
				if (part.lease().isHeld()) {
					lossSubscription.end();
				}
			});
		}
	}

	private void atEnd(Runnable removal) {
		synchronized (this.removals) {
			if (!this.ended) {
				this.removals.add(removal);
				return;
			}
		}
		removal.run();
	}

	/** Removes the callbacks of the call from the parts, which may outlast many calls. */
	void end() {
		List<Runnable> due;
		synchronized (this.removals) {
			this.ended = true;
			due = List.copyOf(this.removals);
		}
		due.forEach(Runnable::run);
	}

	@Override
	public boolean extend(@Nullable Duration maxHold, @Nullable Duration minHold) {
		boolean extended = isHeld();
		for (Lease lease : this.leases) {
			extended = extended && lease.extend(maxHold, minHold);
		}
		return extended;
	}

	/**
	 * Returns the checkpoint that the call would find if it had taken all keys itself.
	 */
	@Override
	public Checkpoint checkpoint(String name) {
		String first = this.lock.keys().get(0);
		Lease holder = this.leases.stream()
			.filter((lease) -> lease.lock().keys().contains(first))
			.findFirst()
			.orElse(UnlockedLease.INSTANCE);
		Checkpoint checkpoint = holder.checkpoint(name);
		return (checkpoint instanceof KeyedCheckpoint keyed) ? keyed.ofKey(holder.lock().keys().indexOf(first))
				: checkpoint;
	}

	@Override
	public CompletionStage<Void> release() {
		return CompletableFuture.allOf(this.leases.stream()
			.map((lease) -> lease.release().toCompletableFuture())
			.toArray(CompletableFuture<?>[]::new));
	}

	@Override
	public void close() {
		this.leases.forEach(Lease::close);
	}

	/**
	 * Does nothing, because the parts have other users, and the call leaves each of them.
	 */
	@Override
	public void discard() {
	}

	@Override
	public void awaitRelease(CompletableFuture<?> release) {
		EngineLease.awaitRelease(this.leases.get(0), release);
	}

	@Override
	public String toString() {
		return "Lease[" + this.lock + ", parts=" + this.leases + "]";
	}

}
