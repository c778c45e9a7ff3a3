package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

import io.quorumlock.LockName;
import io.quorumlock.event.LockListener;
import io.quorumlock.event.WokeLate;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.quorum.acquire.AcquisitionRegistry;
import io.quorumlock.quorum.acquire.NodeMessageDispatcher;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.quorum.command.CommandRouter;
import io.quorumlock.quorum.command.MessageChannels;
import io.quorumlock.quorum.lease.LeaseGroup;
import io.quorumlock.quorum.lease.LeaseGroups;
import io.quorumlock.quorum.link.BatchingTimers;
import io.quorumlock.quorum.link.LinkSettings;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.link.ServerAgreementRules;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.queue.HandOverPolicy;
import io.quorumlock.quorum.queue.LockQueues;
import io.quorumlock.quorum.readwrite.ReadWriteLocks;
import io.quorumlock.quorum.readwrite.ReadWriteRules;
import io.quorumlock.quorum.rollcall.RollCall;
import io.quorumlock.quorum.rollcall.RollCallRules;
import io.quorumlock.quorum.rollcall.RollCallSettings;
import io.quorumlock.quorum.session.InstanceIdentity;
import io.quorumlock.quorum.session.RenewalTimer;
import io.quorumlock.quorum.session.SessionListener;
import io.quorumlock.quorum.session.SessionTimes;
import io.quorumlock.quorum.session.Sessions;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.sync.StateSync;
import io.quorumlock.quorum.sync.SyncRules;
import io.quorumlock.time.EngineBreakdown;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;

/**
 * Creates the parts of a {@link LockEngine}, connects them, and starts them. It gets the
 * nodes, clocks, timers and randomness from outside, so that a simulation can run the
 * engine in virtual time. The class is not final so that the simulation can replace a
 * part.
 */
public class EngineAssembly {

	final QuorumSettings settings;

	final EngineThread thread;

	final Entropy entropy;

	final LockListeners events;

	final RenewalTimer renewals;

	final VotingNodes nodes;

	final LeaseGroups groups;

	final RollCall rollCall;

	final AcquisitionRegistry acquisitions;

	final LockQueues queues;

	final ReadWriteLocks readWrite;

	final EngineShutdown shutdown;

	final StateSync sync;

	final MessageChannels channels;

	final CommandRouter commands;

	final LockMonitor monitor;

	private final LockEngine engine;

	private long lastLease;

	/**
	 * Assembles an engine, and starts it.
	 * @param timers the engine thread, on which the nodes must deliver their answers
	 */
	public EngineAssembly(List<? extends LeaseNode> nodes, QuorumSettings settings, Ticker ticker, Timers timers,
			Entropy entropy, Executor callbacks) {
		settings.requireVoters(nodes.stream().map(LeaseNode::name).toList());
		QuarantineLog quarantines = new QuarantineLog(nodes, settings.quorum(), ticker, this::outlookWithout);
		LockLog log = new LockLog(settings.instanceId(), ticker, quarantines);
		this.settings = settings;
		this.entropy = entropy;
		this.thread = new EngineThread(ticker, timers, callbacks);
		this.events = new LockListeners(log);
		this.renewals = new RenewalTimer(timers, ticker, (late) -> this.events.onEvent(new WokeLate(late)));
		this.nodes = VotingNodes.of(nodes, createLinks(nodes), settings, createServerRules(), this.thread, this.events,
				entropy);
		this.nodes.guard().onStatus(quarantines::heard);
		String replyChannel = entropy.id();
		NodeMessageDispatcher messages = new NodeMessageDispatcher(this.nodes, replyChannel, settings.nodeTimeout());
		this.groups = new LeaseGroups((leaseTime) -> createGroup(leaseTime, replyChannel));
		this.rollCall = new RollCall(this.nodes,
				new RollCallSettings(settings.restartGuard(), settings.drift(), createRollCallRules()), this.groups,
				messages::listen, entropy);
		this.acquisitions = new AcquisitionRegistry(this.nodes, this.groups, settings, messages, this::nextLeaseNumber,
				entropy);
		this.queues = new LockQueues(this.acquisitions, this.thread, settings, createHandOverPolicy(),
				this::queryAgreedOwner, messages.check());
		this.readWrite = new ReadWriteLocks(this.queues, createReadWriteRules(), entropy);
		this.shutdown = new EngineShutdown(this.nodes, log, this.acquisitions, this.groups, this.rollCall);
		this.sync = new StateSync(nodes, this.nodes, settings.namespace(), createSyncRules(), entropy);
		this.channels = new MessageChannels(this.nodes);
		this.commands = new CommandRouter(this.nodes, this.channels, this.groups, entropy);
		this.monitor = new LockMonitor(this.nodes, this.groups, this.sync, this.events, this.queues, this.readWrite,
				new ForcedReleaseHandler(settings, this.groups, this.events, this.channels, this.commands));
		this.engine = new LockEngine(this);
		stopOnBreakdown(log);
		start(nodes, messages);
	}

	/** Returns the engine that consists of these parts. */
	public LockEngine engine() {
		return this.engine;
	}

	/**
	 * Says what a breakdown does, apart from silencing the links. Each step stands alone,
	 * because any part may be damaged. Held leases last until their deadlines.
	 */
	private void stopOnBreakdown(LockLog log) {
		EngineBreakdown breakdown = this.thread.breakdown();
		breakdown.onBreakdown(() -> log.brokeDown(breakdown.cause()));
		breakdown.onBreakdownSetTimers(this.groups::watchDeadlines);
		breakdown.onBreakdown(this.queues::close);
		breakdown.onBreakdown(this.readWrite::close);
		breakdown.onBreakdown(this.acquisitions::close);
		breakdown.onBreakdown(this.sync::close);
		breakdown.onBreakdown(this.shutdown::abandon);
	}

	/** Tells each part which news of the nodes concern it, and starts the parts. */
	private void start(List<? extends LeaseNode> connections, NodeMessageDispatcher messages) {
		this.nodes.guard().useHeartbeats(this.rollCall);
		messages.onWanted(this.groups::notifyHolder);
		messages.onBlocking(this.groups::releaseIfEnded);
		ServerDeparture.guard(connections, this.nodes, this.sync, this.groups);
		this.thread.run(this.sync::start);
		this.nodes.guard().onRestart(this.groups::renew);
		for (int i = 0; i < connections.size(); i++) {
			int node = i;
			connections.get(i).onConnected(() -> connected(node));
			// These renewals fail, and so report the leases as at risk
			connections.get(i).onReconnectFailed(() -> this.groups.renew(node));
		}
		this.thread.run(this.rollCall::start);
	}

	private void connected(int node) {
		this.nodes.link(node).connected();
		this.nodes.servers().connected(node, this.groups.watchVotesSoFar(node));
		this.nodes.guard().queryStatus(node);
		this.groups.connected(node);
		this.sync.connected(node);
	}

	private String outlookWithout(String node) {
		return this.nodes.outlookWithout(node);
	}

	private void queryAgreedOwner(LockName lock, Consumer<OwnerReport> result) {
		this.monitor.queryAgreedOwner(lock, result);
	}

	private List<NodeLink> createLinks(List<? extends LeaseNode> connections) {
		Timers batching = new BatchingTimers(this.thread.timers());
		LinkSettings links = LinkSettings.withTimeouts(this.settings.minNodeTimeout(), this.settings.nodeTimeout(),
				this.settings.storeTimeout());
		return connections.stream().map((node) -> createLink(node, links, this.thread.ticker(), batching)).toList();
	}

	private LeaseGroup createGroup(Duration leaseTime, String replyChannel) {
		InstanceIdentity self = new InstanceIdentity(this.settings.instanceId(), replyChannel, this.rollCall);
		return createGroup(leaseTime, this.nodes, this.sync, this.settings, this.events,
				(listener) -> new Sessions(this.nodes.links(), createTimes(leaseTime), self, listener, this.renewals,
						this.thread.ticker(), this.entropy));
	}

	// The simulation overrides these methods with broken parts, to show that its checks
	// notice the faults

	NodeLink createLink(LeaseNode node, LinkSettings links, Ticker ticker, Timers timers) {
		return new NodeLink(node, links, ticker, timers);
	}

	LeaseGroup createGroup(Duration leaseTime, VotingNodes voters, StateSync state, QuorumSettings rules,
			LockListener listener, Function<SessionListener, Sessions> sessions) {
		return new LeaseGroup(leaseTime, voters, state, rules, listener, sessions);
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

}
