package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeMessage;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.time.EngineThread;

/**
 * Delivers the messages of nodes about leases to the attempts and leases that they
 * concern. Confined to the engine's thread.
 */
public final class NodeMessages {

	private final EngineThread thread;

	private final String replyChannel;

	private final long timeoutNanos;

	private final Map<Long, QueuedAttempt> attempts = new HashMap<>();

	private final Queue<Settled> settled = new ArrayDeque<>();

	private Consumer<NodeMessage.Wanted> wanted = (message) -> {
	};

	private final MessageCheck check;

	private boolean listening;

	/**
	 * Creates the messages of an engine.
	 * @param replyChannel the channel for messages about the leases of this engine.
	 * Anyone who knows it can send messages, so it must be unguessable
	 */
	public NodeMessages(VotingNodes nodes, EngineThread thread, String replyChannel, Duration timeout) {
		this.thread = thread;
		this.replyChannel = replyChannel;
		this.timeoutNanos = timeout.toNanos();
		this.check = new MessageCheck(nodes, thread, replyChannel);
	}

	/** Returns the check of whether these messages arrive. */
	public MessageCheck check() {
		return this.check;
	}

	/** Registers a consumer for messages about locks that another instance waits for. */
	public void onWanted(Consumer<NodeMessage.Wanted> consumer) {
		this.wanted = consumer;
	}

	/** Subscribes to the nodes, unless it has before. */
	void listen(VotingNodes nodes) {
		if (!this.listening) {
			this.listening = true;
			for (int i = 0; i < nodes.size(); i++) {
				int node = i;
				nodes.link(i).subscribe(this.replyChannel, (text) -> heard(node, text));
				nodes.link(i).subscribe(Incarnation.CHANNEL, (text) -> nodes.guard().announced(node, text));
			}
		}
	}

	/** Delivers messages about a lease to an attempt from now on. */
	void expect(long lease, QueuedAttempt attempt) {
		this.attempts.put(lease, attempt);
	}

	void forget(long lease) {
		this.attempts.remove(lease);
	}

	/**
	 * Continues to deliver messages about a lease for a while, as some may still be on
	 * their way. One timer serves all leases of that while, since a timer for each would
	 * wake this thread as often as locks are taken.
	 */
	void forgetLater(long lease) {
		this.settled.add(new Settled(lease, this.thread.nanos() + this.timeoutNanos));
		if (this.settled.size() == 1) {
			this.thread.schedule(this.timeoutNanos, this::forgetSettled);
		}
	}

	private void forgetSettled() {
		long now = this.thread.nanos();
		for (Settled next = this.settled.peek(); next != null; next = this.settled.peek()) {
			if (next.until() - now > 0) {
				this.thread.schedule(this.timeoutNanos, this::forgetSettled);
				return;
			}
			this.settled.remove();
			forget(next.lease());
		}
	}

	private void heard(int node, String text) {
		this.check.heard(node, text);
		NodeMessage message = NodeMessage.read(text);
		if (message instanceof NodeMessage.Wanted wanted) {
			this.wanted.accept(wanted);
			return;
		}
		QueuedAttempt attempt = (message != null) ? this.attempts.get(message.lease()) : null;
		if (attempt != null && message instanceof NodeMessage.Granted granted) {
			attempt.grantedLater(node, granted);
		}
		else if (attempt != null && message instanceof NodeMessage.Refused refused) {
			attempt.passedOver(refused);
		}
	}

	/** The number of a lease whose attempt has succeeded. */
	private record Settled(long lease, long until) {
	}

}
