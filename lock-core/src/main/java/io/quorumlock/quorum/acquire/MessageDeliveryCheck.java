package io.quorumlock.quorum.acquire;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.link.NodeResultCollector;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.time.EngineThread;

/**
 * Finds out whether the messages of the nodes reach this instance. An instance that keeps
 * a lease for its own callers relies on a message to learn that another instance waits.
 * Some stores have no messages, and other stores may lose them.
 * <p>
 * As long as there is an {@link Observer}, the instance sends itself an echo through each
 * node. It does so at most five times a second, however many locks it holds. The time for
 * the echo starts when the nodes have answered, so a slow store is not mistaken for a
 * store without messages. Only the engine thread uses this class, unless a method says
 * otherwise.
 */
public final class MessageDeliveryCheck {

	/** The time between two checks, which is also how long an echo may take. */
	public static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private static final String ECHO = "echo";

	private final VotingNodes nodes;

	private final EngineThread thread;

	private final String replyChannel;

	/** The observers that any thread has added since the last check. */
	private final Queue<Observer> added = new ConcurrentLinkedQueue<>();

	private final List<Observer> observers = new ArrayList<>();

	private final AtomicBoolean running = new AtomicBoolean();

	/** The nodes that have accepted or refused to send the last echo, as a bit set. */
	private int answered;

	/** The nodes from which the last echo has come back, as a bit set. */
	private int heard;

	private volatile boolean lost;

	MessageDeliveryCheck(VotingNodes nodes, String replyChannel) {
		this.nodes = nodes;
		this.thread = nodes.thread();
		this.replyChannel = replyChannel;
	}

	/**
	 * Returns whether the last check found that messages are lost. Any thread may call
	 * this method.
	 */
	public boolean areMessagesLost() {
		return this.lost;
	}

	/**
	 * Repeats the check for as long as the observer needs it. Any thread may call this
	 * method.
	 */
	public void add(Observer observer) {
		this.added.add(observer);
		start();
	}

	private void start() {
		if (!this.running.get() && this.running.compareAndSet(false, true)) {
			this.thread.schedule(INTERVAL_NANOS, this::check);
		}
	}

	/** Records a message from the reply channel if it is an echo. */
	void heard(int node, String text) {
		if (text.equals(ECHO)) {
			this.heard |= 1 << node;
		}
	}

	private void check() {
		// A quorum of echoes is enough, because any quorum includes a node that has
		// granted the lease and knows who waits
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
		NodeResultCollector<Answer> poll = new NodeResultCollector<>(this.nodes.size(),
				(answers) -> isQuorum(this.answered), (answers) -> this.thread.schedule(INTERVAL_NANOS, this::check));
		for (int i = 0; i < this.nodes.size(); i++) {
			int node = i;
			this.nodes.link(node).send(new Operation.Announce(this.replyChannel, ECHO), (answer) -> {
				// A node fails the operation if this instance may not publish
				if (answer instanceof Answer.Ok || answer instanceof Answer.Failed) {
					this.answered |= 1 << node;
				}
				// Send a slow store no other echo until it has answered this request
				if (!(answer instanceof Answer.Overdue)) {
					poll.add(node, answer);
				}
			});
		}
	}

	private boolean isQuorum(int nodes) {
		return Integer.bitCount(nodes) >= this.nodes.quorum();
	}

	/** A component that depends on messages for a while. */
	@FunctionalInterface
	public interface Observer {

		/**
		 * Called on the engine thread after each check.
		 * @return whether the observer needs further checks
		 */
		boolean checked();

	}

}
