package io.quorumlock.spring.waits;

import java.util.List;

/**
 * Finds out what keeps an application from becoming ready, by looking at the stack of the
 * thread that has started it. Spring Boot publishes no event for a runner.
 */
public final class StartupBlocker {

	private static final String APPLICATION = "org.springframework.boot.SpringApplication";

	/** The prefixes of the classes between Spring Boot and a runner or a listener. */
	private static final List<String> PLUMBING = List.of("java.", "jdk.", "io.quorumlock.spring.method.",
			"org.springframework.aop.", "org.springframework.boot.context.", "org.springframework.context.",
			"org.springframework.util.");

	private final Thread thread = Thread.currentThread();

	StartupBlocker() {
	}

	/** Returns the wait of something that begins only when the application is ready. */
	public ApplicationWait waitOf(String subject) {
		return new ApplicationWait(subject, "the application to become ready", explain(this.thread.getStackTrace()));
	}

	private static String explain(StackTraceElement[] stack) {
		StackTraceElement outermost = null;
		for (StackTraceElement frame : stack) {
			String type = frame.getClassName();
			if (type.startsWith(APPLICATION) && outermost != null) {
				return outermost.getClassName().split("\\$\\$", 2)[0] + "." + outermost.getMethodName()
						+ " has not returned. Let each ApplicationRunner, CommandLineRunner and listener of "
						+ "ApplicationReadyEvent return, and move long work to a thread of its own";
			}
			if (!type.contains("$$Lambda") && PLUMBING.stream().noneMatch(type::startsWith)) {
				outermost = frame;
			}
		}
		return "Start it with SpringApplication, or publish ApplicationReadyEvent and "
				+ "ReadinessState.ACCEPTING_TRAFFIC yourself";
	}

}
