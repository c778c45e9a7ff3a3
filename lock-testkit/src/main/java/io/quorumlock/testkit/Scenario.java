package io.quorumlock.testkit;

/**
 * The steps of a real-time test that a stall of the machine can spoil, for instance
 * because a short lease ends too early. The steps assert what must hold at any speed, and
 * return whether they reached their aim. A product that never reaches it fails the test
 * at the limit against hanging.
 */
@FunctionalInterface
public interface Scenario {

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
	 */
	static void repeatUntil(String aim, Scenario scenario) {
		Await.until(aim, () -> {
			try {
				return scenario.play();
			}
			catch (Exception ex) {
				throw new AssertionError("Failed before " + aim, ex);
			}
		});
	}

}
