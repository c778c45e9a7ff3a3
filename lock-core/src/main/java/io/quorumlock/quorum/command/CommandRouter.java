package io.quorumlock.quorum.command;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import io.quorumlock.node.LineCodec;
import io.quorumlock.node.Mailbox;
import io.quorumlock.quorum.lease.LeaseGroups;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands to other instances, and receives those that wait in the mailbox.
 * <p>
 * A command takes one of two ways. If its addressee has recorded in the store that it
 * polls, the command is saved in the {@link Mailbox}. Otherwise it is published as a
 * message, or refused if no message could arrive. An earlier version records nothing, so
 * it is never left a command that it would not read.
 * <p>
 * Every command names a term or a token, which the addressee checks. Safety therefore
 * never depends on this class. Only the engine thread uses it, unless a method says
 * otherwise.
 */
@SuppressWarnings("FutureReturnValueIgnored")
public final class CommandRouter {

	/** How long the sender of a command waits, unless the store's timeout is longer. */
	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private final VotingNodes nodes;

	private final MessageChannels channels;

	private final Entropy entropy;

	/** Is {@code null} unless all nodes may be unable to pass messages. */
	private final @Nullable Mailbox mailbox;

	private final @Nullable MailboxPoller poller;

	/** Creates a router that accepts no commands yet. */
	public CommandRouter(VotingNodes nodes, MessageChannels channels, LeaseGroups groups, Entropy entropy) {
		this.nodes = nodes;
		this.channels = channels;
		this.entropy = entropy;
		this.mailbox = nodes.links().stream().allMatch((link) -> link.mailbox().isPresent())
				? nodes.link(0).mailbox().orElseThrow() : null;
		this.poller = (this.mailbox != null) ? new MailboxPoller(this.mailbox, nodes.thread(), groups) : null;
	}

	/** Returns whether this instance gets no messages. Any thread may call this. */
	public boolean polls() {
		return this.mailbox != null && this.mailbox.isPolled();
	}

	/** Returns the poller, or {@code null} if the store has no mailbox. */
	public @Nullable MailboxPoller poller() {
		return this.poller;
	}

	/**
	 * Starts to accept a kind of commands through the mailbox. The caller subscribes to
	 * the corresponding messages itself.
	 * @param receiver receives each command once, with the time since it was sent
	 */
	public void accept(CommandKind kind, BiConsumer<String, Duration> receiver) {
		if (this.poller != null) {
			this.poller.accept(kind, receiver);
		}
	}

	/**
	 * Sends a command to an instance that holds a lock or a role. Any thread may call
	 * this method.
	 * @param channel the channel to use if the command travels as a message
	 * @return a stage that completes on the engine thread, and never exceptionally
	 */
	public CompletionStage<Delivery> send(CommandKind kind, String to, String channel, String text) {
		return send(kind, to, channel, text, () -> this.channels.publish(channel, text));
	}

	/**
	 * Sends a command that needs more than one message.
	 * @param byMessage sends the command if it does not go through the mailbox
	 * @see #send(CommandKind, String, String, String)
	 */
	public CompletionStage<Delivery> send(CommandKind kind, String to, String channel, String text,
			Supplier<CompletionStage<Delivery>> byMessage) {
		CompletableFuture<Delivery> result = new CompletableFuture<>();
		this.nodes.thread().run(() -> {
			long limit = Math.max(TIMEOUT.toNanos(), this.nodes.answerTimeoutNanos());
			Timers.Timer timeout = this.nodes.thread().schedule(limit, () -> result.complete(Delivery.UNCONFIRMED));
			route(kind, to, channel, text, byMessage).whenComplete((delivery, failure) -> {
				timeout.cancel();
				result.complete((failure == null) ? delivery : Delivery.UNCONFIRMED);
			});
		}, () -> result.complete(Delivery.UNREACHABLE));
		return result;
	}

	private CompletionStage<Delivery> route(CommandKind kind, String to, String channel, String text,
			Supplier<CompletionStage<Delivery>> byMessage) {
		Mailbox store = this.mailbox;
		if (store == null) {
			return byMessage.get();
		}
		return store.find(to, channel)
			.thenApply(Optional::of)
			.exceptionally((failure) -> Optional.empty())
			.thenCompose((found) -> {
				if (found.isEmpty()) {
					return CompletableFuture.completedStage(Delivery.UNAVAILABLE);
				}
				Set<String> kinds = found.get().polledKinds();
				if (kinds == null) {
					return found.get().mayListen() ? byMessage.get()
							: CompletableFuture.completedStage(Delivery.UNREACHABLE);
				}
				return kinds.contains(kind.word()) ? save(kind, to, text)
						: CompletableFuture.completedStage(Delivery.NOT_ACCEPTED);
			});
	}

	/** Leaves a command in the mailbox, for an instance that is known to look for it. */
	public CompletionStage<Delivery> save(CommandKind kind, String to, String text) {
		return (this.mailbox == null) ? CompletableFuture.completedStage(Delivery.UNREACHABLE)
				: this.mailbox.saveCommand(to, this.entropy.id(), LineCodec.join(kind.word(), text))
					.thenApply((saved) -> Delivery.SAVED);
	}

}
