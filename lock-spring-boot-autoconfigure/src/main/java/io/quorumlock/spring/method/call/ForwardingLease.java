package io.quorumlock.spring.method.call;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Checkpoint;
import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * A lease that delegates every method to another lease. Subclasses override what they do
 * differently.
 */
public abstract class ForwardingLease implements Lease {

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

	@Override
	public LockName lock() {
		return this.lease.lock();
	}

	@Override
	public FencingToken fencingToken() {
		return this.lease.fencingToken();
	}

	@Override
	public int permits() {
		return this.lease.permits();
	}

	@Override
	public LockAccess access() {
		return this.lease.access();
	}

	@Override
	public Duration remaining() {
		return this.lease.remaining();
	}

	@Override
	public boolean isHeld() {
		return this.lease.isHeld();
	}

	@Override
	public void ensureHeld() {
		this.lease.ensureHeld();
	}

	@Override
	public void onLost(Runnable callback) {
		this.lease.onLost(callback);
	}

	@Override
	public boolean extend(@Nullable Duration maxHold, @Nullable Duration minHold) {
		return this.lease.extend(maxHold, minHold);
	}

	@Override
	public Checkpoint checkpoint(String name) {
		return this.lease.checkpoint(name);
	}

	@Override
	public CompletionStage<Void> release() {
		return this.lease.release();
	}

	@Override
	public void close() {
		this.lease.close();
	}

	@Override
	public String toString() {
		return this.lease.toString();
	}

}
