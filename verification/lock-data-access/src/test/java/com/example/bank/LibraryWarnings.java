package com.example.bank;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.slf4j.LoggerFactory;

/** Collects the warnings that the library logs about a program, on any thread. */
final class LibraryWarnings extends AppenderBase<ILoggingEvent> {

	private final List<String> messages = new CopyOnWriteArrayList<>();

	private LibraryWarnings() {
	}

	static List<String> during(Runnable program) {
		Logger library = (Logger) LoggerFactory.getLogger("io.quorumlock");
		LibraryWarnings warnings = new LibraryWarnings();
		warnings.start();
		library.addAppender(warnings);
		try {
			program.run();
		}
		finally {
			library.detachAppender(warnings);
		}
		return List.copyOf(warnings.messages);
	}

	@Override
	protected void append(ILoggingEvent event) {
		// In the background, the library may warn of a slow machine, or of a lease that
		// an
		// earlier race has taken away
		boolean aboutTheStore = event.getThreadName().startsWith("lock-")
				&& !event.getLoggerName().matches("io\\.quorumlock\\.(unprotected|spring\\.(transaction|reads))\\..*");
		if (event.getLevel().isGreaterOrEqual(Level.WARN) && !aboutTheStore) {
			this.messages.add(event.getFormattedMessage());
		}
	}

}
