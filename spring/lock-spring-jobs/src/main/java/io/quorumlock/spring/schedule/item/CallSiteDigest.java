package io.quorumlock.spring.schedule.item;

import io.quorumlock.spring.schedule.stored.ItemStep;
import io.quorumlock.spring.schedule.stored.ShortDigest;

/**
 * Identifies a call of {@code forEach} by its class, its method and its bytecode index,
 * which it finds on the stack. The digest is the same on all instances that run the same
 * build of the application.
 * <p>
 * There is no better way. The application gives a step no name, the class of a lambda
 * differs between processes, and line numbers may be missing or shared by two calls. The
 * digest is also a stored format, because it is part of each {@link ItemStep.Id}. With
 * another digest, instances of two versions would not recognize each other's steps.
 */
final class CallSiteDigest {

	private static final int LENGTH = 6;

	private CallSiteDigest() {
	}

	/** Returns the digest of the place from which this thread has called forEach. */
	static String ofForEach() {
		String site = StackWalker.getInstance()
			.walk((frames) -> frames.dropWhile((frame) -> !frame.getMethodName().equals("forEach"))
				.dropWhile((frame) -> frame.getMethodName().equals("forEach"))
				.findFirst())
			.map((frame) -> frame.getClassName() + "." + frame.getMethodName() + "@" + frame.getByteCodeIndex())
			.orElse("");
		return ShortDigest.of(site).substring(0, LENGTH);
	}

}
