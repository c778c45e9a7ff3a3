package io.quorumlock.node;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

/**
 * A place in a store through which instances reach each other if messages do not arrive.
 * It holds <em>commands</em>, each for one instance, and one <em>notice</em> of each
 * instance, for all others. Both are visible only within a namespace, and expire.
 * <p>
 * The methods are called on the engine's thread, on which their stages also complete. A
 * stage fails if the store refuses the request or is not connected.
 */
public interface Mailbox {

	/** How long a command waits for its addressee. */
	Duration COMMAND_LIFETIME = Duration.ofSeconds(30);

	/** How long a notice counts unless it is saved again. */
	Duration NOTICE_LIFETIME = Duration.ofSeconds(60);

	/**
	 * Returns whether this instance gets no messages, and so has to poll. The result is
	 * {@code false} until the node has connected. Any thread may call this.
	 */
	boolean isPolled();

	/**
	 * Sets the kinds of commands that this instance accepts. If it polls, the node stores
	 * them with each session that it opens or renews, which takes no further request.
	 */
	void advertise(Set<String> kinds);

	/**
	 * Finds out how a command can reach an instance that has a session.
	 * @param channel the channel that a message would take
	 */
	CompletionStage<Addressee> find(String instance, String channel);

	/**
	 * Leaves a command for an instance.
	 * @param id a random id of at most 32 letters and digits
	 */
	CompletionStage<?> saveCommand(String instance, String id, String text);

	/** Replaces the notice of this instance. An empty text removes it. */
	CompletionStage<?> saveNotice(String text);

	/**
	 * Reads the commands for this instance in one request. A command is returned again
	 * and again until it expires.
	 * @param withNotices whether to read the notices of all instances too
	 */
	CompletionStage<Mail> read(boolean withNotices);

	/**
	 * What the store knows about an instance.
	 *
	 * @param polledKinds the kinds of commands that the instance looks for in the
	 * mailbox, or {@code null} if it does not poll
	 * @param mayListen whether a message could reach it
	 */
	record Addressee(@Nullable Set<String> polledKinds, boolean mayListen) {
	}

	/**
	 * A command in the mailbox.
	 *
	 * @param age the time since it was saved, by the clock of the store
	 */
	record Command(String id, String text, Duration age) {
	}

	/**
	 * The notice of an instance.
	 *
	 * @param age the time since it was saved, by the clock of the store
	 */
	record Notice(String instance, String text, Duration age) {
	}

	/** The result of a read. The commands are in the order in which they were saved. */
	record Mail(List<Command> commands, List<Notice> notices) {
	}

}
