package io.quorumlock.testkit;

/**
 * The steps of a real-time test that a stall of the machine can spoil, for instance
 * because a short lease ends too early. The steps assert what must hold at any speed, and
 * return whether they reached their aim.
 */
@FunctionalInterface
public interface Scenario {

	/**
	 * How often the steps may miss their aim while this JVM runs smoothly. It is more
	 * than zero, because a server can stall on its own.
	 */
	int UNEXPLAINED_MISSES = 2;

	/**
	 * Plays the steps once.
	 * @return {@code true} if they reached their aim, {@code false} to play them again
	 * @throws Exception if a step fails, which fails the test
	 */
	boolean play() throws Exception;

	/**
	 * Plays a scenario until it reaches its aim.
	 * @param aim the aim in words, for the message
	 * @param scenario the steps
	 * @throws AssertionError if they miss it too often without a stall that explains it
	 */
	static void repeatUntil(String aim, Scenario scenario) {
		for (int unexplained = 0; unexplained <= UNEXPLAINED_MISSES && !Thread.currentThread().isInterrupted();) {
			try (StallDetector stalls = new StallDetector()) {
				if (scenario.play()) {
					return;
				}
				boolean stalled = stalls.hasStalled();
				unexplained += stalled ? 0 : 1;
				System.err.println("A scenario has missed its aim " + (stalled ? "after" : "without")
						+ " a stall of this JVM: " + aim);
			}
			catch (Exception ex) {
				throw new AssertionError("Failed before " + aim, ex);
			}
		}
		throw new AssertionError("Tried in vain to reach that " + aim);
	}

}
