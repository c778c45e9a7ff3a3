package io.quorumlock.testing;

import java.util.function.BooleanSupplier;

import io.quorumlock.Lease;
import io.quorumlock.testkit.junit.RealTime;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Asserts mutual exclusion for a short lease, which a stall of the machine may end.
 */
@RealTime
public final class Exclusion {

	private Exclusion() {
	}

	/**
	 * Lets a rival ask for a lock, and fails if the rival gets it while the holder could
	 * still rely on its lease.
	 * @param lease the lease of the holder
	 * @param rival asks for the same lock, and returns whether it was granted
	 * @return whether the rival got the lock, after the lease had ended
	 */
	public static boolean isGrantedOnlyAfter(Lease lease, BooleanSupplier rival) {
		long deadline = System.nanoTime() + lease.remaining().toNanos();
		boolean granted = rival.getAsBoolean();
		assertThat(granted && (System.nanoTime() - deadline < 0 || lease.isHeld()))
			.as("whether '%s' was granted while it was held", lease.lock())
			.isFalse();
		return granted;
	}

}
