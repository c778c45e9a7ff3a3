package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

import io.quorumlock.event.LockListener;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.quorum.lease.LeaseGroup;
import io.quorumlock.quorum.link.LinkSettings;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.link.ServerAgreementRules;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.queue.HandOverPolicy;
import io.quorumlock.quorum.readwrite.ReadWriteRules;
import io.quorumlock.quorum.rollcall.RollCallRules;
import io.quorumlock.quorum.session.SessionListener;
import io.quorumlock.quorum.session.SessionTimes;
import io.quorumlock.quorum.session.Sessions;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.sync.StateSync;
import io.quorumlock.quorum.sync.SyncRules;
import io.quorumlock.simulation.SimulatedConnection;
import io.quorumlock.simulation.SimulatedProcess;
import io.quorumlock.simulation.Variant;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;

/**
 * The classes that run in production, unchanged; a grant reserves a few tokens, so that
 * tokens which are handed on are tried too.
 */
public class Production implements Variant {

	@Override
	public LockEngine engine(List<? extends LeaseNode> nodes, QuorumSettings settings, SimulatedProcess process) {
		EngineParts parts = parts();
		return new EngineAssembly(nodes, settings, process.clock(), process, process, process) {

			@Override
			NodeLink createLink(LeaseNode node, LinkSettings links, Ticker ticker, Timers timers) {
				LinkSettings own = (node instanceof SimulatedConnection simulated) ? simulated.settings(links) : links;
				return parts.links().create(node, own, ticker, timers);
			}

			@Override
			LeaseGroup createGroup(Duration leaseTime, VotingNodes voters, StateSync state, QuorumSettings rules,
					LockListener listener, Function<SessionListener, Sessions> sessions) {
				return parts.groups().create(leaseTime, voters, state, rules, listener, sessions);
			}

			@Override
			SessionTimes createTimes(Duration leaseTime) {
				return parts.times().create(leaseTime, settings.drift().marginNanos(leaseTime), process.clock());
			}

			@Override
			RollCallRules createRollCallRules() {
				return rollCallRules();
			}

			@Override
			ServerAgreementRules createServerRules() {
				return serverRules();
			}

			@Override
			SyncRules createSyncRules() {
				return syncRules();
			}

			@Override
			HandOverPolicy createHandOverPolicy() {
				return parts.handOffs();
			}

			@Override
			ReadWriteRules createReadWriteRules() {
				return readWriteRules();
			}

			@Override
			long nextLeaseNumber() {
				return parts.numbers().getAsLong();
			}

		}.engine();
	}

	protected RollCallRules rollCallRules() {
		return new RollCallRules();
	}

	protected SyncRules syncRules() {
		return new SyncRules();
	}

	protected ServerAgreementRules serverRules() {
		return new ServerAgreementRules();
	}

	/** Returns the rules of readers and writers for one engine. */
	protected ReadWriteRules readWriteRules() {
		return new ReadWriteRules();
	}

	EngineParts parts() {
		return EngineParts.standard();
	}

}
