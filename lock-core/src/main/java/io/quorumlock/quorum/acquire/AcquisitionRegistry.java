package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.quorumlock.LockName;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.quorum.lease.LeaseGroup;
import io.quorumlock.quorum.lease.LeaseGroups;
import io.quorumlock.quorum.lease.LeaseMessenger;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Entropy;
import org.slf4j.Logger;

/**
 * Starts acquisitions, gives them the parts that they share, and ends them when the
 * engine closes. Any thread may call {@link #acquire acquire}. Only the engine thread
 * uses the other methods.
 */
public final class AcquisitionRegistry implements Acquirer {

	private static final Logger logger = Loggers.get(AcquisitionRegistry.class);

	/** The longest time for which a shutdown waits for {@link #extendKept()}. */
	private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(2);

	private final VotingNodes nodes;

	private final LeaseGroups groups;

	private final EngineThread thread;

	private final QuorumSettings settings;

	private final NodeMessageDispatcher messages;

	private final LongSupplier leaseNumbers;

	private final TokenClock tokens;

	private final Backoff backoff;

	private final FreeLockFinder finder;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private final Set<Acquisition> underWay = new LinkedHashSet<>();

	private boolean closed;

	public AcquisitionRegistry(VotingNodes nodes, LeaseGroups groups, QuorumSettings settings,
			NodeMessageDispatcher messages, LongSupplier leaseNumbers, Entropy entropy) {
		this.nodes = nodes;
		this.groups = groups;
		this.thread = nodes.thread();
		this.settings = settings;
		this.messages = messages;
		this.leaseNumbers = leaseNumbers;
		this.tokens = new TokenClock(this.thread.ticker());
		this.backoff = new Backoff(settings.retry(), entropy);
		this.finder = new FreeLockFinder(nodes, settings, entropy);
	}

	/**
	 * Starts to acquire a lease. Any thread may call this method.
	 * @param granted receives the lease, on the engine thread
	 * @param failed receives any other outcome, on the engine thread unless it has ended
	 * @return a task that cancels the acquisition
	 */
	public Runnable acquire(QuorumRequest request, Consumer<QuorumLease> granted, Consumer<AcquireResult> failed) {
		return acquire(request, granted, failed, VotingRoundListener.NONE);
	}

	@Override
	public Runnable acquire(QuorumRequest request, Consumer<QuorumLease> granted, Consumer<AcquireResult> failed,
			VotingRoundListener votingRounds) {
		Acquisition acquisition = create(request, this.settings.storeTimeout(), granted, failed);
		this.thread.run(() -> {
			if (this.closed) {
				acquisition.end(new AcquireResult.Closed());
			}
			else if (this.nodes.areOverloaded()) {
				// The refusal makes the next caller of a queue ask, which must not deepen
				// the stack
				AcquireResult refusal = new AcquireResult.Unavailable(Duration.ZERO, this.nodes.overload());
				this.thread.timers().execute(() -> acquisition.end(refusal));
			}
			else {
				start(acquisition, votingRounds);
			}
		}, () -> failed.accept(new AcquireResult.Closed()));
		return () -> this.thread.run(acquisition::cancel);
	}

	private Acquisition create(QuorumRequest request, Duration storeTimeout, Consumer<QuorumLease> granted,
			Consumer<AcquireResult> failed) {
		return request.strategy().create(request, this, storeTimeout, granted, failed);
	}

	private void start(Acquisition acquisition, VotingRoundListener votingRounds) {
		if (!acquisition.isOver()) {
			this.messages.listen();
			this.underWay.add(acquisition);
			acquisition.start(this.nodes.mayBeStale(), votingRounds);
		}
	}

	/** Returns the locks of the acquisitions that are under way. */
	public List<LockName> wanted() {
		return this.underWay.stream().map(Acquisition::lock).toList();
	}

	VotingNodes nodes() {
		return this.nodes;
	}

	TokenClock tokens() {
		return this.tokens;
	}

	Backoff backoff() {
		return this.backoff;
	}

	public FreeLockFinder finder() {
		return this.finder;
	}

	/** Returns the warnings that this engine has given about acquisitions. */
	public WarnOnce warnOnce() {
		return this.warnOnce;
	}

	public Duration nodeTimeout() {
		return this.settings.nodeTimeout();
	}

	EngineThread thread() {
		return this.thread;
	}

	Attempt attempt(QuorumRequest request, Acquisition acquisition) {
		// Look the group up each time, as an idle group may be removed during a pause
		LeaseGroup group = this.groups.get(request.leaseTime());
		QuorumLease lease = group.begin(request.lock(), this.leaseNumbers.getAsLong());
		acquisition.assignNextToken(lease);
		return request.queued() ? new QueuedAttempt(acquisition, request, lease, group, this.messages)
				: new Attempt(acquisition, lease, group);
	}

	/** Creates an attempt with a new lease number, and with the token of a former one. */
	Attempt replacement(QueuedAttempt former) {
		QuorumLease lease = former.group.begin(former.lease.lock(), this.leaseNumbers.getAsLong());
		lease.propose(former.lease.token(), former.lease.block());
		return former.replacedFor(lease);
	}

	void ended(Acquisition acquisition) {
		this.underWay.remove(acquisition);
	}

	/** Ends all acquisitions, and refuses later ones. */
	public void close() {
		this.closed = true;
		List.copyOf(this.underWay).forEach((acquisition) -> acquisition.end(new AcquireResult.Closed()));
	}

	/**
	 * Keeps locks taken after this instance has shut down, until their minimum hold time
	 * is over. A lock that would expire too early is acquired again with a lease time
	 * that is long enough without a renewal.
	 */
	public CompletableFuture<Void> extendKept() {
		return CompletableFuture.allOf(this.groups.all()
			.flatMap((group) -> group.kept()
				.entrySet()
				.stream()
				.map((kept) -> extendKept(group, kept.getKey(), kept.getValue())))
			.toArray(CompletableFuture<?>[]::new));
	}

	private CompletableFuture<Void> extendKept(LeaseGroup group, QuorumLease lease, long until) {
		CompletableFuture<Void> tried = new CompletableFuture<>();
		long nanos = until - this.thread.nanos();
		if (nanos <= group.leaseTime().toNanos()) {
			tried.complete(null);
			return tried;
		}
		LeaseMessenger.yieldTo(lease, this.settings.instanceId());
		Duration left = Duration
			.ofMillis(Math.min(TimeUnit.NANOSECONDS.toMillis(nanos), QuorumSettings.MAX_LEASE_TIME.toMillis()));
		Duration storeTimeout = Collections.min(List.of(this.settings.storeTimeout(), SHUTDOWN_TIMEOUT));
		start(create(new QuorumRequest(lease.lock(), left, Duration.ZERO, lease.highestToken(), 1, false), storeTimeout,
				(longer) -> {
					longer.release(nanos);
					group.endKept(lease);
					tried.complete(null);
				}, (refused) -> tried.complete(null)), VotingRoundListener.NONE);
		return tried;
	}

}
