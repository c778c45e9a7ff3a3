package io.quorumlock.benchmark.operation;

/** Multiplies the sizes and times of a workload by the system property {@code scale}. */
public final class Scale {

	private static final double FACTOR = Double.parseDouble(System.getProperty("scale", "1"));

	private Scale() {
	}

	/** Returns whether the workloads have their published sizes. */
	public static boolean isFull() {
		return FACTOR == 1;
	}

	/** Returns a scaled number, which is at least 1. */
	public static int of(int number) {
		return (int) Math.max(1, Math.round(number * FACTOR));
	}

}
