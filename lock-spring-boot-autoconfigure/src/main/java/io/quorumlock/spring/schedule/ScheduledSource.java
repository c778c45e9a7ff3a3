package io.quorumlock.spring.schedule;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.SharedLease;
import io.quorumlock.spring.method.call.CallStyle;
import io.quorumlock.spring.method.call.LeaseSource;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.observation.LockObservationContext;
import org.jspecify.annotations.Nullable;

/**
 * The source of a lease for a scheduled method. It skips the call if the method is not
 * due, as another instance has run it.
 */
public final class ScheduledSource implements LeaseSource {

	private final LeaseSource lease;

	private final LeaseSource unscheduled;

	private final Supplier<@Nullable ScheduledCall> calls;

	/**
	 * A new source.
	 * @param lease the source of the lease if the method runs once for all instances
	 * @param calls begins a call, {@code null} if the method runs at each call. Asked
	 * when the lease is acquired: Spring calls a method that returns a publisher only
	 * once, when it creates the bean
	 */
	public ScheduledSource(LeaseSource lease, LeaseSource unscheduled, Supplier<@Nullable ScheduledCall> calls) {
		this.lease = lease;
		this.unscheduled = unscheduled;
		this.calls = calls;
	}

	@Override
	public @Nullable Lease acquire() {
		ScheduledCall call = this.calls.get();
		return (call != null) ? call.acquire(lock(), this.lease::acquire) : this.unscheduled.acquire();
	}

	@Override
	public CompletionStage<? extends @Nullable Lease> acquireAsync() {
		ScheduledCall call = this.calls.get();
		return (call != null) ? call.acquireAsync(lock(), this.lease::acquire) : this.unscheduled.acquireAsync();
	}

	@Override
	public Object origin() {
		return this.lease.origin();
	}

	@Override
	public LockName lock() {
		return this.lease.lock();
	}

	@Override
	public LockObservationContext observation() {
		return this.lease.observation();
	}

	@Override
	public CallStyle style() {
		return this.lease.style();
	}

	@Override
	public boolean isCheckedOnAcquire() {
		return false;
	}

	/** A scheduled run ends when it has been saved, as nobody waits for its thread. */
	@Override
	public SharedLease share(Lease acquired) {
		SharedLease shared = this.lease.share(acquired);
		return (acquired instanceof ScheduledLease) ? new SharedLease(origin(), shared.lease(), shared.lease()::release)
				: shared;
	}

	@Override
	public Class<? extends RuntimeException> refusalType() {
		return this.lease.refusalType();
	}

	@Override
	public @Nullable Object withoutLease(MethodCall call, RuntimeException refusal) throws Throwable {
		return this.lease.withoutLease(call, refusal);
	}

}
