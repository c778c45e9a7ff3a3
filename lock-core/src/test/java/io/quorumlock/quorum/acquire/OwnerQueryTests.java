package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.LockName;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.lease.RoleLease;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedHost;
import io.quorumlock.simulation.World;
import io.quorumlock.status.HolderOrWaiter;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Asking who holds a lock, and on how much a lease rests.
 */
class OwnerQueryTests {

	private static final Duration ROUND_TRIP = Duration.ofMillis(1);

	private static final LockName ORDER = LockName.of("orders", "42");

	private final World world = new World(1);

	private final Cluster cluster = new Cluster(this.world, 3);

	private final List<OwnerReport> reports = new ArrayList<>();

	@Test
	void freeLockIsFree() {
		assertThat(queryOwner(this.cluster.client())).isEqualTo(new OwnerReport(null, Duration.ZERO, 3, true, null));
	}

	@Test
	void holderIsSeenAsSoonAsAQuorumNamesIt() {
		Call first = new Call(this.cluster.client());
		this.cluster.pass(ROUND_TRIP);
		this.cluster.host(2).stop();
		OwnerReport report = queryOwner(this.cluster.client());
		assertThat(report.holder()).isEqualTo(new HolderOrWaiter("client-1", first.lease().fencingToken().value()));
		assertThat(report.remaining()).isBetween(Duration.ofSeconds(29), Duration.ofSeconds(30));
		assertThat(report.answered()).isEqualTo(2);
		assertThat(report.quorum()).isTrue();
		this.cluster.host(2).go();
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(this.reports).hasSize(1);
	}

	@Test
	void queryChangesNothing() {
		Client client = this.cluster.client();
		queryOwner(client);
		assertThat(EngineAccess.watched(client.manager().engine())).isZero();
		this.cluster.hosts().forEach((host) -> assertThat(host.node().occupied()).isEmpty());
		assertThat(new Call(this.cluster.client()).after(this.cluster, ROUND_TRIP))
			.isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void withoutAQuorumNoHolderIsReported() {
		new Call(this.cluster.client());
		this.cluster.pass(ROUND_TRIP);
		this.cluster.host(0).crash();
		this.cluster.host(1).stop();
		Client client = this.cluster.client();
		client.manager().engine().monitor().queryAgreedOwner(ORDER, this.reports::add);
		this.cluster.pass(QuorumSettings.DEFAULT_STORE_TIMEOUT.minusMillis(50));
		assertThat(this.reports).isEmpty();
		this.cluster.pass(Duration.ofMillis(50));
		assertThat(this.reports).singleElement().satisfies((report) -> {
			assertThat(report.holder()).isNull();
			assertThat(report.remaining()).isBetween(Duration.ofSeconds(29), Duration.ofSeconds(30));
			assertThat(report.answered()).isEqualTo(1);
			assertThat(report.quorum()).isFalse();
		});
		this.cluster.host(1).go();
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(this.reports).hasSize(1);
	}

	@Test
	void remainingIsThatAfterWhichAQuorumIsFree() {
		give(0, 30_000);
		give(1, 10_000);
		give(2, 20_000);
		OwnerReport report = queryOwner(this.cluster.client());
		assertThat(report.holder()).isNull();
		assertThat(report.answered()).isEqualTo(3);
		assertThat(report.remaining()).isBetween(Duration.ofMillis(19_900), Duration.ofSeconds(20));
	}

	@Test
	void quorumOfFreeNodesIsFreeNow() {
		give(0, 30_000);
		assertThat(queryOwner(this.cluster.client()).remaining()).isZero();
	}

	@Test
	void quarantinedNodesAnswerButAreNotFree() {
		give(0, 30_000);
		this.cluster.host(1).node().wipe();
		this.cluster.host(2).node().wipe();
		OwnerReport report = queryOwner(this.cluster.client());
		assertThat(report.quorum()).isTrue();
		assertThat(report.holder()).isNull();
		assertThat(report.remaining()).isGreaterThan(Duration.ofSeconds(29));
	}

	@Test
	void lockWithSeveralKeysIsRefused() {
		LockEngine engine = this.cluster.client().manager().engine();
		assertThatIllegalArgumentException().isThrownBy(
				() -> engine.monitor().queryAgreedOwner(LockName.of("orders", List.of("1", "2")), this.reports::add));
	}

	@Test
	void backersAreTheNodesWithALiveSession() {
		Call call = new Call(this.cluster.client());
		this.cluster.pass(ROUND_TRIP);
		LockEngine engine = call.client().manager().engine();
		assertThat(new RoleLease(call.lease()).backers()).isEqualTo(3);
		this.cluster.host(0).crash();
		this.cluster.pass(Duration.ofSeconds(31));
		assertThat(new RoleLease(call.lease()).backers()).isEqualTo(2);
		call.lease().release();
		assertThat(new RoleLease(call.lease()).backers()).isZero();
	}

	private OwnerReport queryOwner(Client client) {
		client.manager().engine().monitor().queryAgreedOwner(ORDER, this.reports::add);
		this.cluster.pass(ROUND_TRIP);
		assertThat(this.reports).hasSize(1);
		return this.reports.get(0);
	}

	private void give(int index, long leaseMillis) {
		SimulatedHost host = this.cluster.host(index);
		SessionId session = new SessionId("session-" + index);
		assertThat(host.node()
			.run(List.of(new Operation.Open(session, leaseMillis, "holder-" + index, "replies"),
					new Operation.Acquire(session, 1, "test/orders/42", 5, 1, false)), 1))
			.endsWith(new Answer.Granted());
	}

}
