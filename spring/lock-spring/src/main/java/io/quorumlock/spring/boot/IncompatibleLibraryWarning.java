package io.quorumlock.spring.boot;

import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Warns, once for each change, that this version of another library lacks something on
 * which a guarantee depends.
 */
public final class IncompatibleLibraryWarning {

	/** What to do about any such change, as a sentence without its full stop. */
	public static final String REMEDY = "Use the version of that library that a supported Spring Boot manages, or "
			+ "update lock-spring-boot-starter";

	private static final Logger logger = Loggers.get(IncompatibleLibraryWarning.class);

	private static final WarnOnce warnOnce = new WarnOnce(logger);

	private IncompatibleLibraryWarning() {
	}

	/**
	 * Warns of a change.
	 * @param loss what no longer works, as a sentence without its full stop
	 * @param change what is missing or different
	 */
	public static void warn(String loss, String change) {
		warn(loss, change, null);
	}

	/** Warns of a change that has caused a failure. */
	public static void warn(String loss, String change, @Nullable Throwable cause) {
		warnOnce.about(change)
			.setCause(cause)
			.log("{}, because another library has changed: {}. {}", loss, change, REMEDY);
	}

}
