package io.quorumlock.node;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The answer of a node to an operation, with what the node stores and publishes before it
 * answers.
 *
 * @param name the new record of the operation's name, {@code null} if it stays as it is
 * @param session the new record of the operation's session, {@code null} if it stays as
 * it is; the store may drop it once it has expired
 * @param incarnation the new state of the incarnation, {@code null} if it stays as it is
 * @param messages what to publish, in this order
 */
public record Decision(Answer answer, @Nullable NameRecord name, @Nullable SessionRecord session,
		@Nullable Incarnation incarnation, List<Message> messages) {

	static Decision of(Answer answer, Message... messages) {
		return new Decision(answer, null, null, null, List.of(messages));
	}

	static Decision of(Answer answer, NameRecord name, List<Message> messages) {
		return new Decision(answer, name, null, null, messages);
	}

	static Decision of(Answer answer, SessionRecord session) {
		return new Decision(answer, null, session, null, List.of());
	}

	static Decision of(Answer answer, Incarnation incarnation) {
		return new Decision(answer, null, null, incarnation, List.of());
	}

	Decision with(SessionRecord changed) {
		return new Decision(this.answer, this.name, changed, this.incarnation, this.messages);
	}

	/** A message to all who listen on a channel. */
	public record Message(String channel, String text) {
	}

}
