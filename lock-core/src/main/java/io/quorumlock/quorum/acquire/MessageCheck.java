package io.quorumlock.quorum.acquire;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.link.Poll;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.time.EngineThread;

/**
 * Finds out whether the messages of the nodes reach this instance. An instance that keeps
 * a lease for its own callers relies on a message to learn that another instance waits.
 * Some stores have no messages, and others may lose them.
 * <p>
 * As long as there is an {@link Observer}, the instance sends itself an echo through each
 * node, five times a second at most, however many locks it has. The time for the echo
 * counts from the answers of the nodes, so a slow store is not mistaken for one without
 * messages. Confined to the engine's thread, unless a method says otherwise.
 */
public final class MessageCheck {

	/** The time between two checks, which is also how long an echo may take. */
	public static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private static final String ECHO = "echo";

	private final VotingNodes nodes;

	private final EngineThread thread;

	private final String replyChannel;

	private final Queue<Observer> added = new ConcurrentLinkedQueue<>();

	private final List<Observer> observers = new ArrayList<>();

	private final AtomicBoolean running = new AtomicBoolean();

	/** The nodes that have accepted the last echo or refused it, as a bit set. */
	private int answered;

	/** The nodes from which an echo has come since the last one was sent. */
	private int heard;

	private volatile boolean lost;

	MessageCheck(VotingNodes nodes, EngineThread thread, String replyChannel) {
		this.nodes = nodes;
		this.thread = thread;
		this.replyChannel = replyChannel;
	}

	/** Whether the last check found that messages are lost. From any thread. */
	public boolean areMessagesLost() {
		return this.lost;
	}

	/** Repeats the check for as long as an observer needs it. From any thread. */
	public void add(Observer observer) {
		this.added.add(observer);
		start();
	}

	private void start() {
		if (!this.running.get() && this.running.compareAndSet(false, true)) {
			this.thread.schedule(INTERVAL_NANOS, this::check);
		}
	}

	/** Takes note of a message on the reply channel, in case it is an echo. */
	void heard(int node, String text) {
		if (text.equals(ECHO)) {
			this.heard |= 1 << node;
		}
	}

	private void check() {
		// Any quorum includes a node that has granted the lease, and knows who waits
		if (isQuorum(this.answered)) {
			this.lost = !isQuorum(this.heard);
		}
		this.answered = 0;
		for (Observer next = this.added.poll(); next != null; next = this.added.poll()) {
			this.observers.add(next);
		}
		this.observers.removeIf((observer) -> !observer.checked());
		if (!this.observers.isEmpty()) {
			sendEcho();
			return;
		}
		this.running.set(false);
		if (!this.added.isEmpty()) {
			start();
		}
	}

	private void sendEcho() {
		this.heard = 0;
		Poll<Answer> poll = new Poll<>(this.nodes.size(), (answers) -> isQuorum(this.answered),
				(answers) -> this.thread.schedule(INTERVAL_NANOS, this::check));
		for (int i = 0; i < this.nodes.size(); i++) {
			int node = i;
			this.nodes.link(node).send(new Operation.Announce(this.replyChannel, ECHO), (answer) -> {
				// A node fails the operation if this instance may not publish
				if (answer instanceof Answer.Ok || answer instanceof Answer.Failed) {
					this.answered |= 1 << node;
				}
				// A slow store is not sent another echo before it has answered this one
				if (!(answer instanceof Answer.Overdue)) {
					poll.add(node, answer);
				}
			});
		}
	}

	private boolean isQuorum(int nodes) {
		return Integer.bitCount(nodes) >= this.nodes.quorum();
	}

	/** Something that depends on messages for a while. */
	@FunctionalInterface
	public interface Observer {

		/**
		 * Called on the engine's thread after each check.
		 * @return whether further checks are needed
		 */
		boolean checked();

	}

}
