package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.LockName;
import io.quorumlock.quorum.link.IntactNodes;
import io.quorumlock.quorum.link.LinkSettings;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.link.RestartGuard;
import io.quorumlock.quorum.link.ServerAgreement;
import io.quorumlock.quorum.link.ServerAgreementRules;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.rollcall.RollCall;
import io.quorumlock.quorum.rollcall.RollCallRules;
import io.quorumlock.quorum.rollcall.RollCallSettings;
import io.quorumlock.quorum.session.InstanceIdentity;
import io.quorumlock.quorum.session.RenewalTimer;
import io.quorumlock.quorum.session.Session;
import io.quorumlock.quorum.session.SessionTimes;
import io.quorumlock.quorum.session.Sessions;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.sync.StateSync;
import io.quorumlock.quorum.sync.SyncRules;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedProcess;
import io.quorumlock.simulation.World;
import io.quorumlock.time.EngineThread;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the nodes may hold of a lease.
 */
class QuorumLeaseTests {

	private static final int NODES = QuorumSettings.MAX_NODES;

	private final Client client = new Cluster(new World(1), NODES).client();

	private final LeaseGroup group = group();

	private final Sessions sessions = this.group.sessions();

	private final QuorumLease lease = this.group.begin(LockName.of("orders", "42"), 1);

	@Test
	void nodeMayHoldWhatItWasAskedForMoreOftenThanItRefused() {
		for (int node = 0; node < NODES; node++) {
			Session session = this.sessions.use(node);
			assertThat(this.lease.heldUnder(node)).isNull();
			this.lease.asked(node, session);
			this.lease.asked(node, session);
			this.lease.refused(node, session);
			assertThat(this.lease.heldUnder(node)).isSameAs(session);
			this.lease.refused(node, session);
			assertThat(this.lease.heldUnder(node)).isNull();
		}
	}

	@Test
	void nodesAreCountedSeparately() {
		IntStream.range(0, NODES).forEach((node) -> this.lease.asked(node, this.sessions.use(node)));
		this.lease.refused(7, this.sessions.use(7));
		for (int node = 0; node < NODES; node++) {
			assertThat(this.lease.heldUnder(node) != null).isEqualTo(node != 7);
		}
	}

	@Test
	void whatEndedWithItsSessionIsNotHeldUnderTheNext() {
		Session session = this.sessions.use(0);
		this.lease.asked(0, session);
		this.sessions.gone(0, session);
		assertThat(this.lease.heldUnder(0)).isNull();
		Session next = this.sessions.use(0);
		this.lease.asked(0, next);
		this.lease.refused(0, session);
		assertThat(this.lease.heldUnder(0)).isSameAs(next);
	}

	@Test
	void nodeThatWasAskedTooOftenToCountIsSentARelease() {
		Session session = this.sessions.use(0);
		for (int ask = 0; ask < 1000; ask++) {
			this.lease.asked(0, session);
			assertThat(this.lease.heldUnder(0)).isSameAs(session);
		}
		IntStream.range(0, 999).forEach((ask) -> this.lease.refused(0, session));
		assertThat(this.lease.heldUnder(0)).isSameAs(session);
	}

	@Test
	void heldLeaseStillKnowsItsNames() {
		this.lease.share(null);
		assertThat(this.lease.names()).containsExactly("test/orders/42");
	}

	@Test
	void leasesThatShareTheirSessionsDoNotShareLaterOnes() {
		Session session = this.sessions.use(0);
		QuorumLease other = this.group.begin(LockName.of("orders", "43"), 2);
		this.lease.asked(0, session);
		other.asked(0, session);
		other.share(this.lease.share(null));
		this.sessions.gone(0, session);
		Session next = this.sessions.use(0);
		other.asked(0, next);
		assertThat(other.heldUnder(0)).isSameAs(next);
		assertThat(this.lease.wasAskedUnderAnother(0, session)).isFalse();
	}

	private LeaseGroup group() {
		SimulatedProcess process = this.client.process();
		// Holds at any speed: the timeout is in virtual time.
		List<NodeLink> links = this.client.connections()
			.stream()
			.map((node) -> new NodeLink(node,
					LinkSettings.withTimeouts(Duration.ofMillis(50), Duration.ofMillis(50), Duration.ZERO),
					process.clock(), process))
			.toList();
		EngineThread thread = new EngineThread(process.clock(), process, process);
		VotingNodes nodes = new VotingNodes(links, QuorumSettings.majority(NODES),
				new RestartGuard(links, Duration.ZERO, process.clock(), process, (event) -> {
				}), new ServerAgreement(List.of(), links, "client", Duration.ZERO, new ServerAgreementRules(), thread,
						process),
				new IntactNodes(NODES), thread, 0);
		QuorumSettings settings = QuorumSettings.defaults("test", "client", nodes.quorum());
		RollCall rollCall = new RollCall(nodes,
				new RollCallSettings(Duration.ZERO, settings.drift(), new RollCallRules()), null, null, process);
		StateSync sync = new StateSync(List.of(), nodes, "test", new SyncRules(), process);
		return new LeaseGroup(Duration.ofSeconds(30), nodes, sync, settings, (event) -> {
		}, (listener) -> new Sessions(links, new SessionTimes(Duration.ofSeconds(30), 0),
				new InstanceIdentity("client", "replies", rollCall), listener,
				new RenewalTimer(process, process.clock(), (late) -> {
				}), process.clock(), process));
	}

}
