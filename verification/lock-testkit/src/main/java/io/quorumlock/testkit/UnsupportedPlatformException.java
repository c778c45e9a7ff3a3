package io.quorumlock.testkit;

/**
 * Thrown if this machine cannot provide what a test needs, such as a server or signals.
 * The test is then skipped, with the message as the reason.
 */
public final class UnsupportedPlatformException extends IllegalStateException {

	/**
	 * Creates the exception.
	 * @param lack what is missing, as the beginning of a sentence
	 */
	public UnsupportedPlatformException(String lack) {
		super(lack + " (" + System.getProperty("os.name") + ", " + System.getProperty("os.arch") + ")");
	}

}
