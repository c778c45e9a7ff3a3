package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.FencingToken;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.LossCause;
import io.quorumlock.event.ForcedReleaseRequested;
import io.quorumlock.event.LockListener;
import io.quorumlock.internal.ReadWriteLockNames;
import io.quorumlock.quorum.command.CommandKind;
import io.quorumlock.quorum.command.CommandRouter;
import io.quorumlock.quorum.command.MessageChannels;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.LeaseGroups;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.status.NodeOwnerReport;

/**
 * Takes locks away from their holders at an operator's request. If the holder is on
 * another instance, this class sends that instance a command through the store. The other
 * instance acts on the command only if it accepts forced releases.
 */
final class ForcedReleaseHandler {

	private final QuorumSettings settings;

	private final LeaseGroups groups;

	private final LockListener events;

	private final MessageChannels channels;

	private final CommandRouter commands;

	private boolean accepts;

	ForcedReleaseHandler(QuorumSettings settings, LeaseGroups groups, LockListener events, MessageChannels channels,
			CommandRouter commands) {
		this.settings = settings;
		this.groups = groups;
		this.events = events;
		this.channels = channels;
		this.commands = commands;
	}

	/**
	 * Takes a lock away from its holder on this instance. Only the engine thread may call
	 * this method.
	 * @return whether this instance held the lock with that token
	 */
	boolean carryOut(LockName lock, FencingToken token) {
		Optional<QuorumLease> held = this.groups.leases()
			.filter((lease) -> ReadWriteLockNames.whole(lease.lock()).covers(lock) && isHeld(lease, token))
			.findAny();
		return held.isPresent() && takeAway(held.get(), token);
	}

	/**
	 * Asks the instance that holds a lock to release it.
	 * @param reports what the nodes have said about the holder
	 * @return a stage with the outcome, which is empty if the nodes name no other
	 * instance with that token
	 */
	CompletionStage<Optional<ForcedReleaseReport>> request(LockName lock, FencingToken token,
			List<NodeOwnerReport> reports) {
		return reports.stream()
			.filter((node) -> token.equals(node.token()))
			.map(NodeOwnerReport::holder)
			.filter(Objects::nonNull)
			.filter((instance) -> !instance.equals(self()))
			.findFirst()
			.map((holder) -> request(lock, token, holder).thenApply(Optional::of))
			.orElseGet(() -> CompletableFuture.completedStage(Optional.empty()));
	}

	private CompletionStage<ForcedReleaseReport> request(LockName lock, FencingToken token, String holder) {
		String name = this.settings.fullNames(lock).get(0);
		String text = new ForcedReleaseRequest(holder, self(), token, name).text();
		return this.commands.send(CommandKind.FORCE, holder, channel(), text).thenApply((delivery) -> {
			if (!delivery.isRefusal()) {
				this.events.onEvent(new ForcedReleaseRequested(lock, token, self(), holder));
			}
			return new ForcedReleaseReport(holder, delivery);
		});
	}

	/**
	 * Starts to accept the requests of other instances. Only the engine thread may call
	 * this method.
	 */
	void accept() {
		if (!this.accepts) {
			this.accepts = true;
			this.channels.listen(channel(), (text) -> heard(text, Duration.ZERO));
			this.commands.accept(CommandKind.FORCE, this::heard);
		}
	}

	private void heard(String text, Duration age) {
		ForcedReleaseRequest request = ForcedReleaseRequest.read(text);
		if (request == null || !request.to().equals(self())) {
			return;
		}
		this.groups.leases()
			.filter((lease) -> isMeant(lease, request.name()) && isHeld(lease, request.token())
					&& hasCallerFromBefore(lease, request.token(), age))
			.findAny()
			.ifPresent((lease) -> {
				this.events.onEvent(new ForcedReleaseRequested(ReadWriteLockNames.whole(lease.lock()), request.token(),
						request.from(), request.to()));
				takeAway(lease, request.token());
			});
	}

	/** Returns {@code false} if the caller with this token has just released the lock. */
	private static boolean takeAway(QuorumLease lease, FencingToken token) {
		if (lease.token() == token.value()) {
			// The token that the nodes report stands for all callers of the lease
			lease.lose(LossCause.FORCED);
			return true;
		}
		CallerLease holder = lease.callerLease();
		return holder != null && holder.token() == token.value() && holder.revoke(LossCause.FORCED);
	}

	private boolean isMeant(QuorumLease lease, String name) {
		return this.settings.fullNames(ReadWriteLockNames.whole(lease.lock())).contains(name);
	}

	private static boolean isHeld(QuorumLease lease, FencingToken token) {
		// After a hand-off, the nodes still report the first token of the lease
		return lease.callers()
			.stream()
			.anyMatch(
					(caller) -> caller.isHeld() && (caller.token() == token.value() || lease.token() == token.value()));
	}

	/**
	 * Returns whether a request that has waited in the mailbox still meets a caller that
	 * it can mean. Its token may also stand for callers that have joined the lease since.
	 */
	private static boolean hasCallerFromBefore(QuorumLease lease, FencingToken token, Duration age) {
		return lease.callers()
			.stream()
			.anyMatch((caller) -> caller.held().compareTo(age) >= 0
					|| (caller.token() == token.value() && caller.access() != LockAccess.SHARED));
	}

	private String self() {
		return this.settings.instanceId();
	}

	private String channel() {
		return "locks:" + this.settings.namespace();
	}

}
