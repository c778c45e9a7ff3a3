package io.quorumlock.quorum.command;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.lease.ClosedManagerFailure;
import io.quorumlock.quorum.link.NodeResultCollector;
import io.quorumlock.quorum.link.QuorumWait;
import io.quorumlock.quorum.link.VotingNodes;
import org.jspecify.annotations.Nullable;

/**
 * The channels in the store on which an instance sends messages to all instances. A
 * message may be lost, and it usually arrives once from each node. Any thread may call a
 * method of this class, unless the method says otherwise.
 */
public final class MessageChannels {

	private final VotingNodes nodes;

	private boolean closed;

	/** Creates the channels, to none of which this instance listens yet. */
	public MessageChannels(VotingNodes nodes) {
		this.nodes = nodes;
	}

	/**
	 * Subscribes to a channel until the engine is closed. Call this method at most once
	 * for each channel.
	 * @param messages receives the messages on the engine thread
	 */
	public void listen(String channel, Consumer<String> messages) {
		Consumer<String> untilClosed = (text) -> {
			if (!this.closed) {
				messages.accept(text);
			}
		};
		this.nodes.thread()
			.run(() -> this.nodes.links().forEach((link) -> link.subscribe(channel, untilClosed)),
					ClosedManagerFailure::raise);
	}

	/** Sends a message to the listeners of all instances. */
	public void announce(String channel, String text) {
		this.nodes.thread()
			.run(() -> this.nodes.links()
				.forEach((link) -> link.send(new Operation.Announce(channel, text), (answer) -> {
				})));
	}

	/**
	 * Publishes a message, and reports whether any node has taken it. A node refuses it
	 * if this instance may not publish. Only the engine thread may call this method.
	 */
	public CompletionStage<Delivery> publish(String channel, String text) {
		CompletableFuture<Delivery> result = new CompletableFuture<>();
		NodeResultCollector<Answer> poll = new NodeResultCollector<>(this.nodes.size(),
				(answers) -> delivery(answers) == Delivery.SENT, (answers) -> result.complete(delivery(answers)));
		QuorumWait wait = this.nodes.quorumWait();
		for (int i = 0; i < this.nodes.size(); i++) {
			int node = i;
			wait.send(node, new Operation.Announce(channel, text), (answer) -> poll.add(node, answer));
		}
		return result;
	}

	private static Delivery delivery(List<@Nullable Answer> answers) {
		if (answers.stream().anyMatch(Answer.Ok.class::isInstance)) {
			return Delivery.SENT;
		}
		return answers.stream().allMatch(Answer.Failed.class::isInstance) ? Delivery.UNREACHABLE : Delivery.UNCONFIRMED;
	}

	/** Stops passing messages on. Only the engine thread may call this method. */
	public void close() {
		this.closed = true;
	}

}
