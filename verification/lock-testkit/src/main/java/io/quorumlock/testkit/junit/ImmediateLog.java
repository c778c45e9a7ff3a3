package io.quorumlock.testkit.junit;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets the library's background threads write their log lines themselves, instead of
 * queuing them. A test that has seen an effect then finds its line in the log, however
 * slow the machine is. Child JVMs use the queue, as applications do.
 */
public final class ImmediateLog implements BeforeAllCallback {

	/** The system property that a test of the queue clears. */
	public static final String PROPERTY = "io.quorumlock.log.no-queue";

	@Override
	public void beforeAll(ExtensionContext context) {
		System.setProperty(PROPERTY, "true");
	}

}
