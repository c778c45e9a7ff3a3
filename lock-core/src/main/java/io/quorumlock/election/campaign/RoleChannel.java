package io.quorumlock.election.campaign;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.election.Candidate;
import io.quorumlock.log.Loggers;
import io.quorumlock.quorum.command.CommandKind;
import io.quorumlock.quorum.command.CommandRouter;
import io.quorumlock.quorum.command.Delivery;
import io.quorumlock.quorum.command.MessageChannels;
import io.quorumlock.quorum.engine.Coordination;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The channel in the store through which the instances of an application exchange
 * messages about their roles. All roles share it, and the subscription starts on first
 * use. Where messages do not arrive, commands and candidates take the way through the
 * store's mailbox instead. Used on the engine's thread only.
 */
final class RoleChannel {

	private static final Logger logger = Loggers.get(RoleChannel.class);

	private final MessageChannels channels;

	private final String channel;

	private final Consumer<RoleMessage> receiver;

	private final CommandRouter commands;

	final CandidateBoard board;

	private boolean listening;

	RoleChannel(Coordination engine, Consumer<RoleMessage> receiver,
			Consumer<Map<String, List<CandidateBoard.Entry>>> candidates) {
		this.channels = engine.channels();
		this.channel = "roles:" + engine.settings().namespace();
		this.receiver = receiver;
		this.commands = engine.commands();
		this.board = new CandidateBoard(this.commands.poller(), candidates);
	}

	void listen() {
		if (!this.listening) {
			this.listening = true;
			this.channels.listen(this.channel, this::arrived);
			this.board.open();
			accept(CommandKind.END);
		}
	}

	/** Starts to accept a kind of commands through the mailbox. */
	void accept(CommandKind kind) {
		this.commands.accept(kind, (text, age) -> arrived(text));
	}

	/** Returns whether this instance gets no messages. Any thread may call this. */
	boolean polls() {
		return this.commands.polls();
	}

	/** Announces this instance as a candidate. */
	void stand(String role, Candidate self, boolean asks) {
		this.board.stand(role, self.priority());
		post(new RoleMessage.CandidateAnnounced(role, self, asks));
		if (polls()) {
			post(new RoleMessage.Polls(role));
		}
	}

	void withdraw(String role, String self) {
		this.board.withdraw(role);
		post(new RoleMessage.Withdraws(role, self));
	}

	/** Sends a command to a leader. */
	CompletionStage<Delivery> send(String leader, RoleMessage.StepDownRequested command) {
		return this.commands.send(CommandKind.END, leader, this.channel, command.encode());
	}

	/**
	 * Sends a command to a leader.
	 * @param byMessage sends the command if it does not go through the mailbox
	 */
	CompletionStage<Delivery> send(String leader, RoleMessage.RunRequested command,
			Supplier<CompletionStage<Delivery>> byMessage) {
		return this.commands.send(CommandKind.RUN, leader, this.channel, command.encode(), byMessage);
	}

	/**
	 * Answers an instance.
	 * @param polling the id of that instance if it gets no messages
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	void answer(@Nullable String polling, RoleMessage answer) {
		if (polling != null) {
			this.commands.save(CommandKind.END, polling, answer.encode());
		}
		else {
			post(answer);
		}
	}

	/** Posts a message, and reports whether the store has taken it. */
	CompletionStage<Delivery> publish(RoleMessage message) {
		return this.channels.publish(this.channel, message.encode());
	}

	void post(RoleMessage message) {
		this.channels.announce(this.channel, message.encode());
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
