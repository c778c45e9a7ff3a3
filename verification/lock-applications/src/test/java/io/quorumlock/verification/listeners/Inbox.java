package io.quorumlock.verification.listeners;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** What the listeners of a test do with their messages. */
final class Inbox {

	/** The messages whose listener has run to its end. */
	final List<String> handled = new CopyOnWriteArrayList<>();

	/** The messages that the application's error handling has given up. */
	final List<String> givenUp = new CopyOnWriteArrayList<>();

	/** Called when a message has been received, before the role is checked. */
	volatile Consumer<String> before = (message) -> {
	};

	/** Called by the listener method. */
	volatile Consumer<String> during = (message) -> {
	};

	void handle(String message) {
		this.during.accept(message);
		this.handled.add(message);
	}

}
