package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.node.Answer;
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

	private Session session;

	@BeforeEach
	void loseTheRequestAndOutlastTheSession() {
		this.holder.hold("opens-the-session");
		this.node.isBroken = true;
		this.held = this.holder.hold("orders");
		this.node.isBroken = false;
		this.node.sticks = Operation.Regrant.class::isInstance;
		this.session = this.held.lease().group().sessions().current(0);
		for (int millis = 0; millis < 60_000
				&& this.session.deadline().isAhead(this.held.lease().thread().ticker()); millis++) {
			this.cluster.pass(Duration.ofMillis(1));
		}
		assertThat(this.node.hasStuckBatch()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 5 })
	void lateRequestLeavesTheLockTakenHoweverOftenTheCloseFails(int failures) {
		failCloses(failures);
		returnAndAskForAnotherLock();
		this.node.deliverStuckBatch();
		this.cluster.pass(Duration.ofSeconds((failures < 5) ? 0 : 45));
		assertLockOutlastsAnotherNode();
	}

	@Test
	void lateRequestLeavesTheLockTakenIfLateRenewalsHaveKeptTheSession() {
		Operation renewal = new Operation.Renew(this.session.id(), this.held.lease().group().leaseTime().toMillis());
		for (int round = 0; round < 3; round++) {
			assertThat(this.cluster.host(0).node().run(List.of(renewal), 1)).containsExactly(new Answer.Ok());
			this.holder.hold("other").release();
			this.cluster.pass(Duration.ofSeconds(20));
		}
		returnAndAskForAnotherLock();
		this.node.deliverStuckBatch();
		assertLockOutlastsAnotherNode();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1 })
	void voteIsRestoredAtOnceIfTheCloseSucceedsSoon(int failures) {
		failCloses(failures);
		returnAndAskForAnotherLock();
		assertThat(this.held.lease().voterSet().includes(0)).isTrue();
	}

	@Test
	void voteIsRestoredWhenTheNodeAcceptsTheCloseAtLast() {
		failCloses(Integer.MAX_VALUE);
		returnAndAskForAnotherLock();
		this.cluster.pass(Duration.ofMinutes(2));
		assertThat(this.held.lease().voterSet().includes(0)).isFalse();

		failCloses(0);
		this.cluster.pass(this.held.lease().group().leaseTime().dividedBy(2));
		assertThat(this.held.lease().voterSet().includes(0)).isTrue();
	}

	private void failCloses(int count) {
		AtomicInteger left = new AtomicInteger(count);
		this.node.fails = (operation) -> operation instanceof Operation.Close && left.getAndDecrement() > 0;
	}

	/** Any call for a lock abandons a session whose deadline has passed. */
	private void returnAndAskForAnotherLock() {
		this.node.replaceConnection();
		this.held.lease().group().nodes().link(0).connected();
		this.holder.hold("other");
	}

	private void assertLockOutlastsAnotherNode() {
		this.client.connections().get(1).cut(true);
		this.cluster.pass(Duration.ofMinutes(2));
		assertThat(this.held.isHeld()).isTrue();
		assertThat(Contender.joining(this.cluster).ask("orders")).isInstanceOf(AcquireResult.Contended.class);
	}

}
