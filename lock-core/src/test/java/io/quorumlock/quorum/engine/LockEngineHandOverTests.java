package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.lease.RoleLease;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.World;
import io.quorumlock.status.HolderOrWaiter;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * A lease that its holder leaves to another instance.
 */
class LockEngineHandOverTests {

	private static final Duration ROUND_TRIP = Duration.ofMillis(1);

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private final Cluster cluster = new Cluster(new World(1), 3);

	private final Client ann = this.cluster.client();

	private final Client bob = this.cluster.client();

	private final Client cat = this.cluster.client();

	private final List<String> signals = new ArrayList<>();

	private Call held() {
		Call call = new Call(this.ann);
		this.cluster.pass(ROUND_TRIP);
		call.lease().onLost(() -> this.signals.add("lost"));
		return call;
	}

	private boolean handOver(Call call, Duration timeout) {
		return new RoleLease(call.lease()).handOver("client-2", timeout, () -> this.signals.add("sent"));
	}

	private static LockEngine engine(Client client) {
		return client.manager().engine();
	}

	@Test
	void successorHoldsTheLockAfterOneRoundTrip() {
		Call first = held();
		assertThat(handOver(first, TIMEOUT)).isTrue();
		assertThat(this.signals).containsExactly("sent");
		assertThat(first.lease().isHeld()).isFalse();
		assertThat(engine(this.ann).monitor().leases()).isEmpty();
		Call second = new Call(this.bob);
		this.cluster.pass(ROUND_TRIP);
		assertThat(second.lease().isHeld()).isTrue();
		assertThat(second.lease().fencingToken()).isGreaterThan(first.lease().fencingToken());
		assertThat(new RoleLease(second.lease()).backers()).isEqualTo(3);
		assertThat(new Call(this.cat).after(this.cluster, ROUND_TRIP)).isInstanceOfSatisfying(
				AcquireResult.Contended.class,
				(contended) -> assertThat(contended.holder()).extracting(HolderOrWaiter::instanceId)
					.isEqualTo("client-2"));
	}

	@Test
	void successorKeepsTheLockWhenTheFormerHolderReleasesIt() {
		handOver(held(), TIMEOUT);
		Call second = new Call(this.bob);
		this.cluster.pass(Duration.ofMinutes(5));
		assertThat(new RoleLease(second.lease()).backers()).isEqualTo(3);
		assertThat(EngineAccess.watched(engine(this.ann))).isZero();
		assertThat(this.signals).containsExactly("sent");
		assertThat(new Call(this.cat).after(this.cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Contended.class);
	}

	@Test
	void othersAreKeptOutForAsLongAsTheTimeoutLasts() {
		handOver(held(), Duration.ofMinutes(2));
		this.cluster.pass(Duration.ofMinutes(2).minus(ROUND_TRIP));
		assertThat(new Call(this.cat).after(this.cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Contended.class);
		this.cluster.pass(ROUND_TRIP);
		assertThat(new Call(this.cat).after(this.cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void nothingIsLeftIfNobodyFollows() {
		handOver(held(), TIMEOUT);
		this.cluster.pass(Duration.ofMinutes(2));
		this.cluster.hosts().forEach((host) -> assertThat(host.node().occupied()).isEmpty());
		assertThat(EngineAccess.watched(engine(this.ann))).isZero();
	}

	@Test
	void closeMeanwhileLeavesNothing() {
		handOver(held(), Duration.ofHours(1));
		engine(this.ann).close(Duration.ZERO);
		this.cluster.pass(ROUND_TRIP);
		this.cluster.hosts().forEach((host) -> assertThat(host.node().occupied()).isEmpty());
		assertThat(new Call(this.cat).after(this.cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
		this.cluster.pass(Duration.ofHours(2));
		assertThat(EngineAccess.watched(engine(this.ann))).isZero();
	}

	@Test
	void closeReleasesHandedOverLocksWhileAnotherLockIsKept() {
		Call kept = new Call(this.ann, LeaseRequest.of("report").withMinHold(Duration.ofMinutes(1)));
		handOver(held(), Duration.ofHours(1));
		kept.lease().release();
		engine(this.ann).close(Duration.ZERO);
		this.cluster.pass(ROUND_TRIP);
		this.cluster.hosts().forEach((host) -> assertThat(host.node().occupied()).contains("test/report"));
		assertThat(new Call(this.cat).after(this.cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void successorNeedsNoMoreThanAQuorumThatHasHeardOfIt() {
		Call first = held();
		this.ann.connections().get(0).cut(true);
		handOver(first, TIMEOUT);
		Call second = new Call(this.bob);
		this.cluster.pass(ROUND_TRIP);
		assertThat(second.lease().isHeld()).isTrue();
	}

	@Test
	void nodeThatForgotMeanwhileIsNotAskedForTheLeaseAgain() {
		handOver(held(), Duration.ofMinutes(10));
		for (int i = 0; i < 3; i++) {
			this.cluster.host(i).node().wipe();
			this.cluster.host(i).node().letVote();
			this.cluster.pass(Duration.ofMinutes(1));
		}
		assertThat(new Call(this.cat).after(this.cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
		assertThat(this.signals).containsExactly("sent");
	}

	@Test
	void leaseThatHasEndedIsNotHandedOver() {
		Call released = held();
		released.lease().release();
		assertThat(handOver(released, TIMEOUT)).isFalse();
		this.cluster.pass(ROUND_TRIP);
		Call revoked = held();
		EngineAccess.revoke(revoked.lease());
		assertThat(handOver(revoked, TIMEOUT)).isFalse();
		this.cluster.pass(ROUND_TRIP);
		Call handedOver = held();
		assertThat(handOver(handedOver, TIMEOUT)).isTrue();
		assertThat(handOver(handedOver, TIMEOUT)).isFalse();
		assertThat(this.signals).containsExactly("lost", "sent");
	}

	@Test
	void releaseBehindItIsDoneAtOnceAndTakesNothingBack() {
		Call first = held();
		handOver(first, TIMEOUT);
		boolean[] released = { false };
		first.lease().release().thenRun(() -> released[0] = true);
		this.cluster.pass(ROUND_TRIP);
		assertThat(released[0]).isTrue();
		assertThat(new Call(this.cat).after(this.cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Contended.class);
	}

	@Test
	void lockIsReservedWhenTheAnnouncementArrives() {
		Call first = held();
		List<AcquireResult> results = new ArrayList<>();
		engine(this.bob).coordination().channels().listen("leader", (text) -> {
			this.signals.add(text);
			if (results.isEmpty()) {
				results.add(new AcquireResult.Closed());
				engine(this.bob).acquire(LeaseRequest.of("orders", "42"), Duration.ZERO, results::add);
			}
		});
		this.cluster.pass(ROUND_TRIP);
		new RoleLease(first.lease()).handOver("client-2", TIMEOUT,
				() -> engine(this.ann).coordination().channels().announce("leader", "client-2"));
		this.cluster.pass(ROUND_TRIP);
		assertThat(this.signals).containsExactly("client-2", "client-2", "client-2");
		this.cluster.pass(ROUND_TRIP);
		assertThat(results).hasSize(2).last().isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void announcementReachesAllInstancesUntilTheyClose() {
		engine(this.ann).coordination().channels().listen("leader", (text) -> this.signals.add("ann " + text));
		engine(this.bob).coordination().channels().listen("leader", (text) -> this.signals.add("bob " + text));
		engine(this.cat).coordination().channels().listen("other", (text) -> this.signals.add("cat " + text));
		this.cluster.pass(ROUND_TRIP);
		this.cluster.host(0).crash();
		engine(this.ann).coordination().channels().announce("leader", "1");
		this.cluster.pass(ROUND_TRIP);
		assertThat(this.signals).containsExactlyInAnyOrder("ann 1", "ann 1", "bob 1", "bob 1");
		engine(this.bob).close(Duration.ZERO);
		engine(this.ann).coordination().channels().announce("leader", "2");
		this.cluster.pass(ROUND_TRIP);
		assertThat(this.signals).hasSize(6).endsWith("ann 2", "ann 2");
	}

	@Test
	void successorAndTimeoutMustBeSensible() {
		Call first = held();
		LockEngine engine = engine(this.ann);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new RoleLease(first.lease()).handOver("client-2", Duration.ofNanos(-1), () -> {
			}));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new RoleLease(first.lease()).handOver("not an id", TIMEOUT, () -> {
			}));
		assertThat(first.lease().isHeld()).isTrue();
	}

}
