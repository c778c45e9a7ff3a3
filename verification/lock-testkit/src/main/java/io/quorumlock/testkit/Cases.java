package io.quorumlock.testkit;

/**
 * Decides how many generated cases a test runs, and from which seed. {@code mvn verify}
 * runs the same small sample every time, and the profile {@code all-tests} runs them all.
 */
public final class Cases {

	private Cases() {
	}

	/**
	 * Returns the number of cases for this run.
	 * @param sample the number for {@code mvn verify}
	 * @param all the number for the profile {@code all-tests}
	 * @return one of the two
	 */
	public static int count(int sample, int all) {
		return Boolean.getBoolean("tests.exhaustive") ? all : sample;
	}

	/**
	 * Returns the seed for this run, which a test has to name when it fails.
	 * @return the value of {@code -Dseed}, or else a fixed number
	 */
	public static long seed() {
		return Long.getLong("seed", 1);
	}

}
