package io.quorumlock.quorum.rollcall;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.link.RestartGuard;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Moment;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * This instance's part in the roll calls of all nodes. The package documentation has the
 * design note. Only the engine thread uses this class, unless a method says otherwise.
 */
public final class RollCall implements RestartGuard.Heartbeats {

	/** How many round trips the admission of a newcomer may take on a slow store. */
	private static final int ROUND_TRIPS = 10;

	private final VotingNodes nodes;

	private final RollCallSettings settings;

	private final EngineThread thread;

	private final Entropy entropy;

	private final InstanceHoldings holdings;

	private final Runnable listen;

	private final List<NodeRollCall> calls = new ArrayList<>();

	private final List<Wait> waits = new ArrayList<>();

	private @Nullable String id;

	/**
	 * Creates the roll call, which begins with {@link #start()}.
	 * @param listen subscribes to the announcements of new incarnations
	 */
	public RollCall(VotingNodes nodes, RollCallSettings settings, InstanceHoldings holdings, Runnable listen,
			Entropy entropy) {
		this.nodes = nodes;
		this.settings = settings;
		this.thread = nodes.thread();
		this.entropy = entropy;
		this.holdings = holdings;
		this.listen = listen;
		for (NodeLink link : nodes.links()) {
			this.calls.add(new NodeRollCall(this.calls.size(), link, nodes.guard(), this, settings, this.thread));
		}
	}

	/** Schedules the first heartbeats, unless connecting has already sent them. */
	public void start() {
		this.calls.forEach(NodeRollCall::start);
	}

	@Override
	public boolean sendHeartbeat(int node) {
		return this.calls.get(node).sendHeartbeat();
	}

	@Override
	public String describe(int node, boolean isQuarantined) {
		return this.calls.get(node).describe(isQuarantined);
	}

	/** Returns whether a new session on a node is subject to the roll call. */
	public boolean takesPart(int node) {
		return this.calls.get(node).takesPart();
	}

	/** Returns how many incarnations of a node this instance has heard of. */
	public long epoch(int node) {
		return membership(node).epoch();
	}

	/**
	 * Returns until when the votes under a session count at most, now that the node has
	 * confirmed the session.
	 * @param askedAt when the request was sent
	 * @param askedIn the {@link #epoch} at that moment
	 */
	public Moment trustedUntil(int node, Moment askedAt, long askedIn) {
		return membership(node).trustedUntil(askedAt, askedIn);
	}

	/**
	 * Returns for how long a vote of a node counts without a renewal, or
	 * {@link Long#MAX_VALUE} if only the lease time limits that.
	 */
	public long trustNanos(int node) {
		return membership(node).isKnown() ? Long.MAX_VALUE : shortNanos();
	}

	/** Returns how long a newcomer counts a vote. Any thread may call this method. */
	public long shortNanos() {
		return this.settings.shortNanos(1);
	}

	/**
	 * Returns whether leases get their full time, because a quorum of the nodes either
	 * knows this instance or has no roll call. Any thread may call this method.
	 */
	public boolean isKnown() {
		return isQuorum(RollCall::trusts);
	}

	/**
	 * Returns whether leases would be granted but be short, because this instance has not
	 * received a membership view yet. That lasts for about 30 seconds at most. The result
	 * is {@code false} while the store cannot grant locks. Any thread may call this
	 * method.
	 */
	public boolean isNewcomer() {
		return !isKnown() && isQuorum((call) -> trusts(call) || call.awaitsView());
	}

	/**
	 * Returns whether a lease would get less than its time. Any thread may call this
	 * method.
	 */
	public boolean shortens(Duration leaseTime) {
		return !isKnown() && leaseTime.toNanos() > shortNanos();
	}

	private static boolean trusts(NodeRollCall call) {
		return !call.takesPart() || call.membership().isKnown();
	}

	private boolean isQuorum(Predicate<NodeRollCall> condition) {
		int count = 0;
		for (NodeRollCall call : this.calls) {
			count += condition.test(call) ? 1 : 0;
		}
		return count >= this.nodes.quorum();
	}

	/**
	 * Waits until a running instance has admitted this one, so that an application can
	 * finish starting with leases of the full time. The wait is short if no instance
	 * answers, but grows with the latency of the store. Any thread may call this method.
	 * @return a future that completes on the engine thread, and never exceptionally
	 */
	public CompletableFuture<Void> introduction() {
		CompletableFuture<Void> done = new CompletableFuture<>();
		this.thread.run(() -> awaitIntroduction(this.thread.nanos(), done), () -> done.complete(null));
		return this.thread.guard(done, () -> null);
	}

	private void awaitIntroduction(long since, CompletableFuture<Void> done) {
		long waited = this.thread.nanos() - since;
		long latency = this.nodes.links().stream().mapToLong((link) -> {
			// A node that has not answered yet is at least as slow as the wait so far
			Duration last = link.latency();
			return (last != null) ? last.toNanos() : waited;
		}).sorted().skip(this.nodes.quorum() - 1).findFirst().orElse(0);
		long limit = Math.min(shortNanos() + ROUND_TRIPS * latency, this.settings.viewTime().toNanos());
		long left = since + limit - this.thread.nanos();
		if (left <= 0 || !isNewcomer()) {
			done.complete(null);
		}
		else {
			await(() -> !isNewcomer(), left, () -> awaitIntroduction(since, done));
		}
	}

	/**
	 * Runs an action when this instance {@linkplain #isKnown() is known}, when a time has
	 * passed, or when the instance leaves, whichever comes first.
	 */
	public void whenKnown(long nanos, Runnable action) {
		await(this::isKnown, nanos, action);
	}

	private void await(BooleanSupplier condition, long nanos, Runnable action) {
		Wait wait = new Wait(condition, action);
		this.waits.add(wait);
		wait.timer = this.thread.schedule(condition.getAsBoolean() ? 0 : nanos, () -> end(wait));
	}

	private void end(Wait wait) {
		if (this.waits.remove(wait)) {
			if (wait.timer != null) {
				wait.timer.cancel();
			}
			wait.action.run();
		}
	}

	/**
	 * Ends this instance's part. Call this before the sessions are closed.
	 * @param keepsLocks whether locks stay taken after the shutdown
	 * @return a future that completes when the nodes have answered or timed out
	 */
	public CompletableFuture<Void> leave(boolean keepsLocks) {
		CompletableFuture<?>[] left = this.calls.stream().map((call) -> {
			CompletableFuture<Void> done = new CompletableFuture<>();
			call.leave(keepsLocks, () -> done.complete(null));
			return done;
		}).toArray(CompletableFuture<?>[]::new);
		List.copyOf(this.waits).forEach(this::end);
		return CompletableFuture.allOf(left);
	}

	/** Returns the id of this instance's entries, which no other run has. */
	String id() {
		if (this.id == null) {
			this.id = this.entropy.id();
		}
		return this.id;
	}

	MembershipState membership(int node) {
		return this.calls.get(node).membership();
	}

	InstanceHoldings holdings() {
		return this.holdings;
	}

	void listen() {
		this.listen.run();
	}

	/** Ends the waits whose conditions have come true. */
	void changed() {
		if (!this.waits.isEmpty()) {
			this.waits.stream().filter((wait) -> wait.condition.getAsBoolean()).toList().forEach(this::end);
		}
	}

	private static final class Wait {

		private final BooleanSupplier condition;

		private final Runnable action;

		private Timers.@Nullable Timer timer;

		Wait(BooleanSupplier condition, Runnable action) {
			this.condition = condition;
			this.action = action;
		}

	}

}
