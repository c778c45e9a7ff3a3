package io.quorumlock.spring.reads.jpa;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.quorumlock.spring.boot.IncompatibleLibraryWarning;

/**
 * Remembers that Hibernate lacks something that the refresh uses. The refresh then ends
 * for good, because a {@link SessionHistory} with gaps would take a session's own work
 * for that of another holder. The state is static, as the classes are linked only once.
 */
final class HibernateLinkage {

	private static final AtomicBoolean broken = new AtomicBoolean();

	private HibernateLinkage() {
	}

	static boolean isBroken() {
		return broken.get();
	}

	/**
	 * Ends the refresh, and warns of the first failure.
	 * @throws T the same failure, if it has nothing to do with a change of Hibernate
	 */
	static <T extends Throwable> void recordFailure(T failure) throws T {
		if (!isFromThisPackage(failure)) {
			throw failure;
		}
		if (broken.compareAndSet(false, true)) {
			IncompatibleLibraryWarning
				.warn("Entities that Hibernate has read before a lock are no longer refreshed, so a locked method that "
						+ "uses them may lose updates", failure.toString(), failure);
		}
	}

	/**
	 * Returns whether this package has failed to use Hibernate, or Hibernate has failed
	 * to call it. A refresh also runs code of the application, such as a converter, whose
	 * errors belong to the caller.
	 */
	private static boolean isFromThisPackage(Throwable failure) {
		String own = HibernateLinkage.class.getPackageName() + ".";
		if (failure instanceof AbstractMethodError && String.valueOf(failure.getMessage()).contains(own)) {
			return true;
		}
		// The frames of a class loader and of the JDK only load and link classes
		StackTraceElement[] frames = failure.getStackTrace();
		int loading = Stream.of(frames).map(StackTraceElement::getMethodName).toList().lastIndexOf("loadClass");
		return Stream.of(frames)
			.skip(loading + 1L)
			.map(StackTraceElement::getClassName)
			.filter((type) -> !type.startsWith("java.") && !type.startsWith("jdk."))
			.limit(1)
			.anyMatch((type) -> type.startsWith(own));
	}

}
