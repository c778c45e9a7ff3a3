package io.quorumlock.testkit.memory;

import java.util.function.BooleanSupplier;

/**
 * Decides which allocations fail in the classes of a {@link FailingAllocationLoader}.
 * Only one test at a time may use it.
 */
public final class Allocations {

	private static volatile BooleanSupplier fails = () -> false;

	private Allocations() {
	}

	/**
	 * Lets each allocation fail for which the condition holds on the allocating thread.
	 */
	public static void failIf(BooleanSupplier condition) {
		fails = condition;
	}

	/** Lets all allocations succeed again. */
	public static void heal() {
		fails = () -> false;
	}

	/** Is called by the changed classes at each allocation. */
	public static void next() {
		if (fails.getAsBoolean()) {
			throw new OutOfMemoryError("thrown by a test");
		}
	}

}
