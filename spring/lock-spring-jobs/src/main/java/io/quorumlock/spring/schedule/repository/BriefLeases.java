package io.quorumlock.spring.schedule.repository;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.internal.EngineLease;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;

/**
 * The leases that the library takes for a short piece of its own work on a job. A full
 * heap can break a chain of futures at any link, and a lease that was on its way through
 * the chain would be renewed for ever. The leases are therefore noted beside the chain,
 * and their release is arranged before the first request. Thread-safe.
 */
public final class BriefLeases {

	private final AtomicReferenceArray<@Nullable Lease> held;

	private volatile boolean isOver;

	BriefLeases(int count) {
		this.held = new AtomicReferenceArray<>(count);
	}

	/**
	 * Does some work under one lease.
	 * @param acquisition passes the lease to its argument, or {@code null} if there is
	 * none
	 * @return the result of the work after the release, or {@code false} without a lease
	 */
	public static CompletableFuture<Boolean> under(Consumer<Consumer<@Nullable Lease>> acquisition,
			Function<Lease, CompletableFuture<Boolean>> work) {
		BriefLeases leases = new BriefLeases(1);
		CompletableFuture<@Nullable Lease> acquired = new CompletableFuture<>();
		CompletableFuture<Boolean> released = leases.releaseAfter(acquired
			.thenCompose((lease) -> (lease != null) ? work.apply(lease) : CompletableFuture.completedFuture(false)));
		acquisition.accept((lease) -> {
			leases.keep(0, lease);
			acquired.complete(lease);
		});
		return released;
	}

	/** Notes a lease without allocating memory, or gives it up if it comes too late. */
	void keep(int index, @Nullable Lease lease) {
		this.held.set(index, lease);
		if (this.isOver && lease != null) {
			EngineLease.discard(lease);
		}
	}

	Lease get(int index) {
		return Objects.requireNonNull(this.held.get(index));
	}

	/** Returns a future with the outcome of some work, once the leases are released. */
	<T> CompletableFuture<T> releaseAfter(CompletableFuture<T> work) {
		return work.handle((value, failure) -> release()).thenCompose(Function.identity()).thenCompose((done) -> work);
	}

	private CompletableFuture<List<Void>> release() {
		this.isOver = true;
		try {
			return Futures.all(
					IntStream.range(0, this.held.length()).mapToObj(this.held::get).filter(Objects::nonNull).toList(),
					Lease::release);
		}
		catch (Error ex) {
			for (int i = 0; i < this.held.length(); i++) {
				Lease lease = this.held.get(i);
				if (lease != null) {
					EngineLease.discard(lease);
				}
			}
			throw ex;
		}
	}

}
