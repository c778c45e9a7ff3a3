package io.quorumlock.election.campaign;

import java.util.function.Consumer;

import io.quorumlock.quorum.engine.LockEngine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The channel in the store through which the instances of an application exchange
 * messages about their roles. All roles share it, and the subscription starts on first
 * use. Used on the engine's thread only.
 */
final class RoleChannel {

	private static final Logger logger = LoggerFactory.getLogger(RoleChannel.class);

	private final LockEngine engine;

	private final String channel;

	private final Consumer<RoleMessage> receiver;

	private boolean listening;

	RoleChannel(LockEngine engine, Consumer<RoleMessage> receiver) {
		this.engine = engine;
		this.channel = "roles:" + engine.settings().namespace();
		this.receiver = receiver;
	}

	void listen() {
		if (!this.listening) {
			this.listening = true;
			this.engine.listen(this.channel, this::arrived);
		}
	}

	void post(RoleMessage message) {
		this.engine.announce(this.channel, message.encode());
	}

	private void arrived(String text) {
		RoleMessage message = RoleMessage.decode(text);
		if (message != null) {
			this.receiver.accept(message);
		}
		else {
			logger.debug("Ignoring an unreadable message about a role, possibly from another version");
		}
	}

}
