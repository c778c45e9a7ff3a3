package io.quorumlock.spring.method.call;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Checkpoint;
import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.internal.EngineLease;
import org.jspecify.annotations.Nullable;

/**
 * A lease that delegates every method to another lease. Subclasses override what they do
 * differently.
 */
public abstract class ForwardingLease implements Lease, EngineLease {

	private final Lease lease;

	protected ForwardingLease(Lease lease) {
		this.lease = lease;
	}

	/**
	 * Called before the lease is released if the work under it has failed or was
	 * cancelled. This implementation does nothing.
	 */
	public void failed(Throwable failure) {
	}

	/** Returns the lease behind any number of forwarding leases. */
	public static Lease unwrap(Lease lease) {
		return (lease instanceof ForwardingLease forwarding) ? unwrap(forwarding.lease) : lease;
	}

	/** Returns the lease to which a call is forwarded. */
	protected Lease delegate() {
		return this.lease;
	}

	@Override
	public LockName lock() {
		return delegate().lock();
	}

	@Override
	public FencingToken fencingToken() {
		return delegate().fencingToken();
	}

	@Override
	public int permits() {
		return delegate().permits();
	}

	@Override
	public LockAccess access() {
		return delegate().access();
	}

	@Override
	public Duration remaining() {
		return delegate().remaining();
	}

	@Override
	public boolean isHeld() {
		return delegate().isHeld();
	}

	@Override
	public void ensureHeld() {
		delegate().ensureHeld();
	}

	@Override
	public void onLost(Runnable callback) {
		delegate().onLost(callback);
	}

	@Override
	public boolean extend(@Nullable Duration maxHold, @Nullable Duration minHold) {
		return delegate().extend(maxHold, minHold);
	}

	@Override
	public Checkpoint checkpoint(String name) {
		return delegate().checkpoint(name);
	}

	@Override
	public CompletionStage<Void> release() {
		return delegate().release();
	}

	@Override
	public void close() {
		delegate().close();
	}

	@Override
	public void discard() {
		EngineLease.discard(this.lease);
	}

	@Override
	public void awaitRelease(CompletableFuture<?> release) {
		EngineLease.awaitRelease(this.lease, release);
	}

	@Override
	public String toString() {
		return this.lease.toString();
	}

}
