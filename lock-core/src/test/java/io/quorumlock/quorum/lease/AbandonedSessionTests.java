package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.session.Session;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A holder's request to restore a grant sticks in a connection until the holder has
 * abandoned its session, which the node keeps a little longer.
 */
class AbandonedSessionTests {

	private final Cluster cluster = new Cluster(new World(1), 3);

	private final Client client = this.cluster.client();

	private final UnsteadyNode node = new UnsteadyNode(this.cluster, this.client);

	private final Contender holder = Contender.withFirstNode(this.cluster, this.client, this.node);

	private CallerLease held;

	@BeforeEach
	void loseTheRequestAndOutlastTheSession() {
		this.holder.hold("opens-the-session");
		this.node.isBroken = true;
		this.held = this.holder.hold("orders");
		this.node.isBroken = false;
		this.node.sticks = Operation.Regrant.class::isInstance;
		Session session = this.held.lease().group().sessions().current(0);
		for (int millis = 0; millis < 60_000
				&& session.deadline().isAhead(this.held.lease().thread().ticker()); millis++) {
			this.cluster.pass(Duration.ofMillis(1));
		}
		assertThat(this.node.hasStuckBatch()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 3, Integer.MAX_VALUE })
	void lateRequestLeavesTheLockTakenHoweverOftenTheCloseFails(int failures) {
		AtomicInteger left = new AtomicInteger(failures);
		this.node.fails = (operation) -> operation instanceof Operation.Close && left.getAndDecrement() > 0;
		abandonSession();
		this.node.deliverStuckBatch();
		this.cluster.pass(Duration.ofSeconds((failures < 3) ? 0 : 45));

		this.client.connections().get(1).cut(true);
		this.cluster.pass(Duration.ofMinutes(2));
		assertThat(this.held.isHeld()).isTrue();
		assertThat(Contender.joining(this.cluster).ask("orders")).isInstanceOf(AcquireResult.Contended.class);
	}

	@Test
	void voteIsRestoredAtOnceIfTheCloseSucceeds() {
		abandonSession();
		assertThat(this.held.lease().voterSet().includes(0)).isTrue();
	}

	@Test
	void voteIsRestoredWithTheRepeatedCloseAndNotOnlyWithTheNextRenewal() {
		this.node.fails = Operation.Close.class::isInstance;
		abandonSession();
		assertThat(this.held.lease().voterSet().includes(0)).isFalse();

		this.node.fails = (operation) -> false;
		this.cluster.pass(this.held.lease().group().leaseTime().dividedBy(12));
		assertThat(this.held.lease().voterSet().includes(0)).isTrue();
	}

	/** Any call for a lock abandons a session whose deadline has passed. */
	private void abandonSession() {
		this.node.replaceConnection();
		this.held.lease().group().nodes().link(0).connected();
		this.holder.hold("other");
	}

}
