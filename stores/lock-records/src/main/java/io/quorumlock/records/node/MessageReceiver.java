package io.quorumlock.records.node;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.quorumlock.log.Loggers;
import io.quorumlock.node.NodeDecision.Message;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.node.worker.MessageLoop;
import io.quorumlock.time.Timers;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Receives the messages of a store on the thread {@code lock-messages}, and passes them
 * to their subscribers on the engine's thread. It listens even without subscribers,
 * because the end of listening is the first sign that the store was emptied.
 */
final class MessageReceiver {

	private static final Logger logger = Loggers.get(MessageReceiver.class);

	private final Map<String, Consumer<String>> subscribers = new ConcurrentHashMap<>();

	private final RecordStore store;

	private final Timers thread;

	private final FailureLog failures;

	private final RefusedMessageWarning refusals;

	private final MessageLoop loop;

	private final Runnable onGap;

	/**
	 * Creates a receiver that does not listen yet.
	 * @param onGap runs when listening begins and when it ends, on any thread
	 */
	MessageReceiver(RecordStore store, Timers thread, FailureLog failures, RefusedMessageWarning refusals,
			BooleanSupplier isConnected, Runnable onGap) {
		this.store = store;
		this.thread = thread;
		this.failures = failures;
		this.refusals = refusals;
		this.onGap = onGap;
		this.loop = new MessageLoop(thread, failures, isConnected, this::listen);
	}

	void subscribe(String channel, Consumer<String> messages) {
		this.subscribers.put(channel, messages);
	}

	/** Starts to listen, unless a thread is listening already. Engine thread only. */
	void start() {
		this.loop.start();
	}

	/**
	 * Ends the attempts to listen. Closing the store ends listening. Engine thread only.
	 */
	void stop() {
		this.loop.stop();
	}

	private NodeProblem listen() {
		AtomicBoolean hasStarted = new AtomicBoolean();
		try {
			this.store.listen(() -> {
				hasStarted.set(true);
				this.thread.later(this.loop::succeeded);
				this.onGap.run();
			}, (text) -> MessageBatchCodec.unpack(text).forEach(this::deliver));
			return MessageLoop.ENDED;
		}
		catch (RecordStoreException ex) {
			// Waiting callers ask again by themselves, so only a refusal is news
			NodeProblem problem = ex.problem();
			logger.debug("Listening for messages has ended: {}", problem.reason());
			this.refusals.note(problem);
			this.failures.failed(Level.DEBUG, MessageLoop.ACTIVITY, ex);
			return problem;
		}
		finally {
			if (hasStarted.get()) {
				this.onGap.run();
			}
		}
	}

	/** Passes a message to its subscriber, if there is one. Any thread may call this. */
	void deliver(Message message) {
		Consumer<String> subscriber = this.subscribers.get(message.channel());
		if (subscriber != null) {
			this.thread.later(() -> this.failures.run("handling a message", () -> subscriber.accept(message.text())));
		}
	}

}
