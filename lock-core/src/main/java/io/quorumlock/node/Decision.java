package io.quorumlock.node;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What {@link NodeRules} has decided for one operation: the answer, and what the node has
 * to store and publish before it sends the answer.
 *
 * @param name the new record of the operation's name, or {@code null} if it is unchanged
 * @param session the new record of the operation's session, or {@code null} if it is
 * unchanged. The store may delete the record once it has expired
 * @param incarnation the new state of the incarnation, or {@code null} if it is unchanged
 * @param notes the new notes of the node, or {@code null} if they are unchanged. The
 * store must write them together with the incarnation, and only if neither has changed
 * @param roll what a beat leaves of the roll call, or {@code null} for other operations
 * @param messages the messages to publish, in this order
 */
public record Decision(Answer answer, @Nullable NameRecord name, @Nullable SessionRecord session,
		@Nullable Incarnation incarnation, @Nullable NodeNotes notes, @Nullable RollChange roll,
		List<Message> messages) {

	static Decision of(Answer answer, Message... messages) {
		return new Decision(answer, null, null, null, null, null, List.of(messages));
	}

	static Decision of(Answer answer, NameRecord name, List<Message> messages) {
		return new Decision(answer, name, null, null, null, null, messages);
	}

	static Decision of(Answer answer, SessionRecord session) {
		return new Decision(answer, null, session, null, null, null, List.of());
	}

	static Decision of(Answer answer, Incarnation incarnation, @Nullable NodeNotes notes) {
		return new Decision(answer, null, null, incarnation, notes, null, List.of());
	}

	Decision with(SessionRecord changed) {
		return new Decision(this.answer, this.name, changed, this.incarnation, this.notes, this.roll, this.messages);
	}

	/** A message to all subscribers of a channel. */
	public record Message(String channel, String text) {
	}

}
