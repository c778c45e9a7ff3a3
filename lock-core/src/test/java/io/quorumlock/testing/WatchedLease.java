package io.quorumlock.testing;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;

import static org.assertj.core.api.Assertions.assertThat;

/** Notes what the holder of a lease is told about its end. Thread-safe. */
public final class WatchedLease {

	private final Lease lease;

	private final AtomicInteger callbacks = new AtomicInteger();

	private final Queue<LeaseLostException> refusals = new ConcurrentLinkedQueue<>();

	private volatile boolean endedBeforeRelease;

	public WatchedLease(Lease lease) {
		this.lease = lease;
		lease.onLost(this.callbacks::incrementAndGet);
	}

	public Lease lease() {
		return this.lease;
	}

	/** Calls {@link Lease#ensureHeld()}, and notes its exception. */
	public void check() {
		try {
			this.lease.ensureHeld();
		}
		catch (LeaseLostException ex) {
			this.refusals.add(ex);
		}
	}

	/** Looks at the lease and releases it. No other thread may release the lease. */
	public void finishWork() {
		this.endedBeforeRelease = !this.lease.isHeld();
		this.lease.release();
	}

	public boolean wasLost() {
		return this.callbacks.get() > 0;
	}

	/** Checks that the lease has ended, and that all answers tell the same story. */
	public void assertOneEnd() {
		check();
		assertThat(this.callbacks.get()).as("runs of onLost").isBetween(this.endedBeforeRelease ? 1 : 0, 1);
		assertThat(this.refusals).isNotEmpty();
		for (LeaseLostException refusal : this.refusals) {
			assertThat(refusal.toString().contains("was released"))
				.as("%s, after %s runs of onLost", refusal, this.callbacks)
				.isEqualTo(!wasLost());
		}
	}

}
