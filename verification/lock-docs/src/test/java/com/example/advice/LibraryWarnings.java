package com.example.advice;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Collects the warnings of the library during a test. */
final class LibraryWarnings extends AppenderBase<ILoggingEvent> implements BeforeEachCallback, AfterEachCallback {

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.quorumlock");

	private final List<String> messages = new CopyOnWriteArrayList<>();

	/** Returns the warnings that name a class or one of its nested classes. */
	List<String> about(Class<?> type) {
		return this.messages.stream().filter((message) -> message.contains(type.getName())).toList();
	}

	@Override
	protected void append(ILoggingEvent event) {
		if (event.getLevel() == Level.WARN) {
			this.messages.add(event.getFormattedMessage());
		}
	}

	@Override
	public void beforeEach(ExtensionContext context) {
		start();
		this.logger.addAppender(this);
	}

	@Override
	public void afterEach(ExtensionContext context) {
		this.logger.detachAppender(this);
	}

}
