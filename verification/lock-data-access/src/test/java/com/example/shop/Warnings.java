package com.example.shop;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.reads.SessionCacheRefresher;
import io.quorumlock.spring.transaction.TransactionListeners;
import org.slf4j.LoggerFactory;

import org.springframework.context.ApplicationContext;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * Collects the warnings that the library logs on the current thread, as if the
 * application had just started. Meanwhile it silences Hibernate, because many programs
 * fail on purpose.
 */
final class Warnings extends AppenderBase<ILoggingEvent> implements AutoCloseable {

	private final Logger library = (Logger) LoggerFactory.getLogger("io.quorumlock");

	private final Logger hibernate = (Logger) LoggerFactory.getLogger("org.hibernate");

	private final Thread thread = Thread.currentThread();

	private final List<String> messages = new ArrayList<>();

	private final List<String> changes = new ArrayList<>();

	Warnings(ApplicationContext application) {
		SessionCacheRefresher reads = Objects.requireNonNull(application.getBean(TransactionListeners.class).reads());
		((WarnOnce) ReflectionTestUtils.getField(reads, "warnOnce")).reset();
		((WarnOnce) ReflectionTestUtils.getField(reads, "warnOnceForLock")).reset();
		start();
		this.library.addAppender(this);
		this.library.setAdditive(false);
		this.hibernate.setLevel(Level.OFF);
	}

	@Override
	protected void append(ILoggingEvent event) {
		// The library's own threads may warn of a slow machine
		if (event.getLevel().isGreaterOrEqual(Level.WARN) && this.thread.equals(Thread.currentThread())) {
			String message = event.getFormattedMessage();
			(message.contains("to confirm the refresh") ? this.changes : this.messages).add(message);
		}
	}

	List<String> changes() {
		return List.copyOf(this.changes);
	}

	List<String> messages() {
		return List.copyOf(this.messages);
	}

	@Override
	public void close() {
		this.hibernate.setLevel(null);
		this.library.setAdditive(true);
		this.library.detachAppender(this);
	}

}
