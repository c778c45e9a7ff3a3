package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.QuorumHealth;
import io.quorumlock.event.LockListener;
import io.quorumlock.event.WokeLate;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.AcquisitionRegistry;
import io.quorumlock.quorum.acquire.NodeMessageDispatcher;
import io.quorumlock.quorum.acquire.OwnerQuery;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.quorum.acquire.QuorumRequest;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.ClosedManagerFailure;
import io.quorumlock.quorum.lease.LeaseGroup;
import io.quorumlock.quorum.lease.LeaseGroups;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.link.BatchingTimers;
import io.quorumlock.quorum.link.LinkSettings;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.link.ServerAgreementRules;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.queue.HandOverPolicy;
import io.quorumlock.quorum.queue.LockQueues;
import io.quorumlock.quorum.queue.QueuedCaller;
import io.quorumlock.quorum.readwrite.ReadWriteLocks;
import io.quorumlock.quorum.readwrite.ReadWriteRules;
import io.quorumlock.quorum.rollcall.RollCall;
import io.quorumlock.quorum.rollcall.RollCallRules;
import io.quorumlock.quorum.rollcall.RollCallSettings;
import io.quorumlock.quorum.session.InstanceIdentity;
import io.quorumlock.quorum.session.SessionListener;
import io.quorumlock.quorum.session.SessionTimes;
import io.quorumlock.quorum.session.Sessions;
import io.quorumlock.quorum.session.Watchdog;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.sync.StateSync;
import io.quorumlock.quorum.sync.SyncRules;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;

/**
 * Assembles the parts of the protocol, and offers it through callbacks that never block.
 * {@link QuorumLockManager} builds the blocking and asynchronous API on it, and the
 * leader election uses it directly.
 * <p>
 * The protocol runs on the engine thread, which the {@link Timers} provide. Any thread
 * may call a method of this class, unless the method says otherwise. The engine gets its
 * clocks, timers and randomness from outside, so that a simulation can run it in virtual
 * time.
 */
public class LockEngine {

	private final QuorumSettings settings;

	private final EngineThread thread;

	private final Entropy entropy;

	private final VotingNodes nodes;

	private final Watchdog watchdog;

	private final LeaseGroups groups;

	private final RollCall rollCall;

	private final StateSync sync;

	private final AcquisitionRegistry acquisitions;

	private final LockQueues queues;

	private final ReadWriteLocks readWrite;

	private final LockListeners events;

	private final LockMonitor monitor;

	private final EngineShutdown shutdown;

	private final StorePresence store = new StorePresence();

	private volatile ActionContext actionContext = ActionContext.NONE;

	private long lastLease;

	private boolean closed;

	/**
	 * Creates an engine.
	 * @param timers the engine thread, on which the nodes must deliver their answers
	 */
	public LockEngine(List<? extends LeaseNode> nodes, QuorumSettings settings, Ticker ticker, Timers timers,
			Entropy entropy, Executor callbacks) {
		settings.requireVoters(nodes.stream().map(LeaseNode::name).toList());
		LockLog log = new LockLog(settings.instanceId(), ticker,
				() -> nodes.stream().filter((node) -> node.problem().isEmpty()).count() < settings.quorum());
		this.settings = settings;
		this.entropy = entropy;
		this.thread = new EngineThread(ticker, timers, callbacks);
		this.events = new LockListeners(log);
		this.watchdog = new Watchdog(timers, ticker, (late) -> this.events.onEvent(new WokeLate(late)));
		this.nodes = VotingNodes.of(nodes, connect(nodes), settings, createServerRules(), this.thread, this.events,
				entropy);
		String replyChannel = entropy.id();
		NodeMessageDispatcher messages = new NodeMessageDispatcher(this.nodes, replyChannel, settings.nodeTimeout());
		this.groups = new LeaseGroups((leaseTime) -> createGroup(leaseTime, replyChannel));
		this.rollCall = new RollCall(this.nodes,
				new RollCallSettings(settings.restartGuard(), settings.drift(), createRollCallRules()), this.groups,
				messages::listen, entropy);
		this.nodes.guard().useHeartbeats(this.rollCall);
		messages.onWanted(this.groups::notifyHolder);
		messages.onBlocking(this.groups::releaseIfEnded);
		this.acquisitions = new AcquisitionRegistry(this.nodes, this.groups, settings, messages, this::nextLeaseNumber,
				entropy);
		this.queues = new LockQueues(this.acquisitions, this.thread, settings, createHandOverPolicy(), this::queryOwner,
				messages.check());
		this.readWrite = new ReadWriteLocks(this.queues, createReadWriteRules(), entropy);
		this.shutdown = new EngineShutdown(this.nodes, log, this.acquisitions, this.groups, this.rollCall);
		this.sync = new StateSync(nodes, this.nodes, settings.namespace(), createSyncRules(), entropy);
		this.monitor = new LockMonitor(this, this.events, this.queues, this.nodes, this.groups, this.sync);
		ServerDeparture.guard(nodes, this.nodes, this.sync, this.groups);
		this.thread.run(this.sync::start);
		this.nodes.guard().onRestart(this.groups::renew);
		for (int i = 0; i < nodes.size(); i++) {
			int node = i;
			nodes.get(i).onConnected(() -> {
				this.nodes.link(node).connected();
				this.nodes.servers().connected(node, this.groups.watchVotesSoFar(node));
				this.nodes.guard().queryStatus(node);
				this.groups.renewFailed(node);
				this.sync.connected(node);
			});
			// These renewals fail, and so report the leases as at risk
			nodes.get(i).onReconnectFailed(() -> this.groups.renew(node));
		}
		this.thread.run(this.rollCall::start);
	}

	private LeaseGroup createGroup(Duration leaseTime, String replyChannel) {
		InstanceIdentity self = new InstanceIdentity(this.settings.instanceId(), replyChannel, this.rollCall);
		return createGroup(leaseTime, this.nodes, this.thread, this.settings, this.events,
				(listener) -> new Sessions(this.nodes.links(), createTimes(leaseTime), self, listener, this.watchdog,
						ticker(), this.entropy));
	}

	private List<NodeLink> connect(List<? extends LeaseNode> nodes) {
		Timers batching = new BatchingTimers(this.thread.timers());
		LinkSettings links = LinkSettings.withTimeouts(this.settings.minNodeTimeout(), this.settings.nodeTimeout(),
				this.settings.storeTimeout());
		return nodes.stream().map((node) -> createLink(node, links, this.thread.ticker(), batching)).toList();
	}

	// The simulation overrides these methods with broken parts, to show that its checks
	// notice the faults

	NodeLink createLink(LeaseNode node, LinkSettings links, Ticker ticker, Timers timers) {
		return new NodeLink(node, links, ticker, timers);
	}

	LeaseGroup createGroup(Duration leaseTime, VotingNodes voters, EngineThread owner, QuorumSettings rules,
			LockListener listener, Function<SessionListener, Sessions> sessions) {
		return new LeaseGroup(leaseTime, voters, owner, rules, listener, sessions);
	}

	SessionTimes createTimes(Duration leaseTime) {
		return new SessionTimes(leaseTime, this.settings.drift().marginNanos(leaseTime));
	}

	RollCallRules createRollCallRules() {
		return new RollCallRules();
	}

	ServerAgreementRules createServerRules() {
		return new ServerAgreementRules();
	}

	SyncRules createSyncRules() {
		return new SyncRules();
	}

	HandOverPolicy createHandOverPolicy() {
		return new HandOverPolicy();
	}

	ReadWriteRules createReadWriteRules() {
		return new ReadWriteRules();
	}

	/**
	 * Returns a new lease number. No number is used twice, so a late release never hits a
	 * later lease.
	 */
	long nextLeaseNumber() {
		return ++this.lastLease;
	}

	/** Returns the settings of this engine. */
	public QuorumSettings settings() {
		return this.settings;
	}

	/** Returns the timers of the engine thread. */
	public Timers timers() {
		return this.thread.timers();
	}

	EngineThread thread() {
		return this.thread;
	}

	/** Returns the clocks of this engine. */
	public Ticker ticker() {
		return this.thread.ticker();
	}

	/**
	 * Runs a callback of the application on the callback executor, and logs any exception
	 * that the callback throws.
	 */
	public void callBack(Runnable callback) {
		this.thread.callBack(callback);
	}

	/** Returns the source of ids and jitter. */
	public Entropy entropy() {
		return this.entropy;
	}

	/**
	 * Acquires a lock, after the earlier callers of this engine that wait for it.
	 * @param result called once with the outcome, unless the acquisition is cancelled. It
	 * may be called on any thread and must not block
	 * @return a task that cancels the acquisition from any thread. The task does not
	 * release a lease that has already been handed out
	 */
	public Runnable acquire(LeaseRequest request, Duration wait, Consumer<AcquireResult> result) {
		return acquire(request, List.of(), wait, result);
	}

	/**
	 * Acquires a lock together with any one of several additional keys, as one lease.
	 * @param oneOf the additional keys, of which the first is tried first; may be empty
	 * @see #acquire(LeaseRequest, Duration, Consumer)
	 */
	public Runnable acquire(LeaseRequest request, List<String> oneOf, Duration wait, Consumer<AcquireResult> result) {
		this.store.require();
		if (!oneOf.isEmpty()) {
			RequestValidator.requireChoice(request, oneOf);
		}
		Duration leaseTime = settings().leaseTime(request);
		this.readWrite.kinds().require(request);
		QueuedCaller caller = new QueuedCaller(request, List.copyOf(oneOf), leaseTime,
				RequestValidator.requireWait(wait), result, ticker(), this.events);
		return (request.access() == LockAccess.PLAIN) ? this.queues.enter(caller) : this.readWrite.enter(caller);
	}

	/**
	 * Acquires a lease for the library itself, without waiting in this engine's queue.
	 * The lease gets a token above a known token, because the nodes may have lost their
	 * highest tokens.
	 * @param above the highest token that was seen for the lock, or 0 if none was seen
	 * @param result called once with the outcome, on the engine thread, unless the
	 * acquisition is cancelled
	 * @return a task that cancels the acquisition from any thread. The task does not
	 * release a lease that has already been handed out
	 */
	public Runnable acquire(LeaseRequest request, Duration wait, long above, Consumer<AcquireResult> result) {
		return this.acquisitions.acquire(question(request, wait, above), handOut(request, result), result);
	}

	/**
	 * Acquires the lease of a role. A newcomer in the roll call does not get it.
	 * @see #acquire(LeaseRequest, Duration, long, Consumer)
	 */
	public Runnable acquireRole(LeaseRequest request, Duration wait, long above, Consumer<AcquireResult> result) {
		return new NewcomerCheck(question(request, wait, above), this.acquisitions, this.nodes, this.rollCall,
				handOut(request, result), result)
			.start();
	}

	private QuorumRequest question(LeaseRequest request, Duration wait, long above) {
		return new QuorumRequest(request.lock(), this.settings.leaseTime(request), RequestValidator.requireWait(wait),
				above, 1, false);
	}

	private static Consumer<QuorumLease> handOut(LeaseRequest request, Consumer<AcquireResult> result) {
		return (lease) -> {
			CallerLease held = new CallerLease(lease, lease.token(), request, CallerLease.EndHandler.ROLE, "");
			lease.begin(held);
			result.accept(new AcquireResult.Acquired(held));
		};
	}

	/** Returns what a framework knows about the callers of locks and roles. */
	public ActionContext actionContext() {
		return this.actionContext;
	}

	/** Connects the callers of locks and roles to a framework. */
	public void setActionContext(ActionContext context) {
		this.actionContext = context;
	}

	/** Returns whether the application has a store at all. */
	public StorePresence store() {
		return this.store;
	}

	/**
	 * Checks the health of every node.
	 * @param result called once on the engine thread, with the answers that came in time
	 */
	public void probe(Consumer<QuorumHealth> result) {
		this.thread.run(() -> new HealthCheck(this.nodes).start(result), LockEngine::refuse);
	}

	/**
	 * Asks all nodes for the holder of a lock, without changing anything.
	 * @param result called once on the engine thread, as soon as a quorum names the same
	 * holder, or when all nodes have answered or timed out
	 */
	public void queryOwner(LockName lock, Consumer<OwnerReport> result) {
		String name = this.settings.fullName(lock);
		this.thread.run(() -> new OwnerQuery(this.nodes).start(name, result), LockEngine::refuse);
	}

	/**
	 * Runs code in one turn of the engine thread, so that its requests reach each node as
	 * one batch. The code must not block. If the engine has ended, the code runs on the
	 * calling thread, where its requests fail.
	 */
	public void inOneBatch(Runnable requests) {
		this.thread.run(requests, requests);
	}

	/**
	 * Ends a lease as a release does, but reserves the lock on the nodes for a successor.
	 * For a while, only that instance can acquire the lock. The lease's minimum hold time
	 * is ignored. Only the engine thread may call this method.
	 * @param to the public id of the successor
	 * @param timeout the time after which the lock is released if the successor has not
	 * taken it
	 * @param sent runs when the reservation has been passed to the links
	 * @return {@code false} if the lease has already ended
	 */
	public boolean handOver(Lease lease, String to, Duration timeout, Runnable sent) {
		RequestValidator.requireHandOverTimeout(timeout);
		return ((CallerLease) lease).handOver(LockName.requireLegal("instance id", to), timeout, sent);
	}

	/**
	 * Sends a message to the listeners of all instances. The message may be lost, and it
	 * usually arrives once from each node.
	 */
	public void announce(String channel, String text) {
		this.thread.run(() -> this.nodes.links()
			.forEach((link) -> link.send(new Operation.Announce(channel, text), (answer) -> {
			})));
	}

	/**
	 * Subscribes to a channel until the engine is closed. Call this method at most once
	 * for each channel.
	 * @param messages receives the messages on the engine thread, usually once from each
	 * node
	 */
	public void listen(String channel, Consumer<String> messages) {
		Consumer<String> untilClosed = (text) -> {
			if (!this.closed) {
				messages.accept(text);
			}
		};
		this.thread.run(() -> this.nodes.links().forEach((link) -> link.subscribe(channel, untilClosed)),
				LockEngine::refuse);
	}

	/**
	 * Returns how many nodes back a lease, which means that they granted it under a
	 * session that is still valid. Only the engine thread may call this method.
	 * @return the number of nodes, or zero if the lease has ended
	 */
	public int backers(Lease lease) {
		return lease.isHeld() ? ((CallerLease) lease).lease().voterSet().backers() : 0;
	}

	/**
	 * Returns whether renewals have failed on so many nodes that a lease is going to be
	 * lost unless one of them succeeds. Only the engine thread may call this method.
	 */
	public boolean isAtRisk(Lease lease) {
		QuorumLease granted = ((CallerLease) lease).lease();
		return granted.risk().threatens(granted.voterSet());
	}

	/**
	 * Runs an observer whenever {@link #isAtRisk} may have changed. Only the engine
	 * thread may call this method.
	 * @return a task that removes the observer
	 */
	public Runnable observeRisk(Lease lease, Runnable observer) {
		return ((CallerLease) lease).lease().risk().observe(observer);
	}

	/** Returns this instance's part in the roll call. */
	public RollCall rollCall() {
		return this.rollCall;
	}

	/** Returns the read-write locks of this engine. */
	public ReadWriteLocks readWrite() {
		return this.readWrite;
	}

	/** Returns the monitor of this engine. */
	public LockMonitor monitor() {
		return this.monitor;
	}

	/**
	 * Returns how many sessions are being renewed. Only the engine thread may call this
	 * method.
	 */
	public int watched() {
		return this.watchdog.size();
	}

	/**
	 * Returns the number of locks that are held or waited for, without those of roles.
	 */
	public int queued() {
		return this.queues.size() + this.readWrite.size();
	}

	/**
	 * Returns the leases that are held or about to be released. Only the engine thread
	 * may call this method.
	 * @return the leases, in no particular order
	 */
	public List<Lease> leases() {
		return this.groups.leases().<Lease>flatMap((lease) -> lease.callers().stream()).toList();
	}

	/**
	 * Ends a lease for a test, as if it could not be renewed. It is reported as lost and
	 * is released. Does nothing if the lease has already ended.
	 */
	public void revoke(Lease lease) {
		((CallerLease) lease).simulateLoss();
	}

	/**
	 * Refuses further requests, ends all waits, and releases the leases that are not in
	 * use. The engine keeps renewing held leases until their holders release them. Leases
	 * that are still held after the timeout are left to expire.
	 * @return a stage that completes when the nodes have confirmed the releases or timed
	 * out
	 */
	public CompletionStage<Void> close(Duration timeout) {
		Thread caller = Thread.currentThread();
		this.thread.run(() -> end(timeout, caller), this.shutdown::abandon);
		return this.shutdown.done();
	}

	private void end(Duration timeout, Thread caller) {
		this.closed = true;
		this.sync.close();
		this.queues.close();
		this.readWrite.close();
		this.acquisitions.close();
		this.shutdown.begin(timeout, caller);
	}

	private static void refuse() {
		throw ClosedManagerFailure.failure();
	}

}
