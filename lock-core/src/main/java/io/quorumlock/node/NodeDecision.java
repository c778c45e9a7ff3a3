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
 * @param metadata the new metadata of the node, or {@code null} if it is unchanged. The
 * store must write them together with the incarnation, and only if neither has changed
 * @param view what a heartbeat leaves of the roll call, or {@code null} for other
 * operations
 * @param messages the messages to publish, in this order
 */
public record NodeDecision(Answer answer, @Nullable NameRecord name, @Nullable SessionRecord session,
		@Nullable Incarnation incarnation, @Nullable NodeMetadata metadata, @Nullable MembershipChange view,
		List<Message> messages) {

	static NodeDecision of(Answer answer, Message... messages) {
		return new NodeDecision(answer, null, null, null, null, null, List.of(messages));
	}

	static NodeDecision of(Answer answer, NameRecord name, List<Message> messages) {
		return new NodeDecision(answer, name, null, null, null, null, messages);
	}

	static NodeDecision of(Answer answer, SessionRecord session) {
		return new NodeDecision(answer, null, session, null, null, null, List.of());
	}

	static NodeDecision of(Answer answer, Incarnation incarnation, @Nullable NodeMetadata metadata) {
		return new NodeDecision(answer, null, null, incarnation, metadata, null, List.of());
	}

	NodeDecision with(SessionRecord changed) {
		return new NodeDecision(this.answer, this.name, changed, this.incarnation, this.metadata, this.view,
				this.messages);
	}

	/** A message to all subscribers of a channel. */
	public record Message(String channel, String text) {
	}

}
