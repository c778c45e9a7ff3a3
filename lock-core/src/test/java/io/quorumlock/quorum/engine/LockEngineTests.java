package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.NodeVote;
import io.quorumlock.NodeVote.Vote;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.queue.HandOverPolicy;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.World;
import io.quorumlock.status.HolderOrWaiter;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class LockEngineTests {

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42");

	private static final Duration ROUND_TRIP = Duration.ofMillis(1);

	private final World world = new World(1);

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4, 5, 7 })
	void leaseAndTokenTakeOneRoundTrip(int nodes) {
		Cluster cluster = new Cluster(this.world, nodes);
		Call call = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		assertThat(call.lease().isHeld()).isTrue();
		assertThat(call.lease().fencingToken().value()).isGreaterThanOrEqualTo(SimulatedClock.EPOCH_MICROS);
	}

	@Test
	void secondInstanceFindsTheLockTakenAndLearnsByWhom() {
		Cluster cluster = new Cluster(this.world, 3);
		Call first = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		Call second = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		assertThat(second.result()).isInstanceOfSatisfying(AcquireResult.Contended.class, (contended) -> {
			assertThat(contended.holder())
				.isEqualTo(new HolderOrWaiter("client-1", first.lease().fencingToken().value()));
			assertThat(contended.remaining()).isBetween(Duration.ofSeconds(29), Duration.ofSeconds(30));
		});
	}

	@Test
	void releasedLockIsFreeForTheNextWithAHigherToken() {
		Cluster cluster = new Cluster(this.world, 3);
		Call first = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		first.lease().release();
		cluster.pass(ROUND_TRIP);
		Call second = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		assertThat(first.lease().isHeld()).isFalse();
		assertThat(second.lease().fencingToken()).isGreaterThan(first.lease().fencingToken());
	}

	@Test
	void tokenRisesEvenIfTheNextHoldersClockIsFarBehind() {
		Cluster cluster = new Cluster(this.world, 3);
		Call first = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		first.lease().release();
		cluster.pass(ROUND_TRIP);
		Call second = new Call(cluster.client(new SimulatedClock(this.world, 1, -1_000_000_000L)));
		cluster.pass(ROUND_TRIP.multipliedBy(2));
		assertThat(second.lease().fencingToken().value()).as("just above the block that was reserved")
			.isEqualTo(first.lease().fencingToken().value() + new HandOverPolicy().tokens(false, false));
	}

	@Test
	void clientWithAWildClockIsRefused() {
		Cluster cluster = new Cluster(this.world, 3);
		Call call = new Call(cluster.client(new SimulatedClock(this.world, 1, 7_200_000_000L)));
		cluster.pass(ROUND_TRIP);
		assertThat(call.result()).isInstanceOfSatisfying(AcquireResult.Unavailable.class,
				(unavailable) -> assertThat(unavailable.votes().get(0).detail())
					.contains("ahead of the store's clock"));
	}

	@Test
	void clientWhoseClockWasSetRightIsServedAgain() {
		Cluster cluster = new Cluster(this.world, 3);
		Client client = cluster.client(new SimulatedClock(this.world, 1, 7_200_000_000L));
		new Call(client).after(cluster, ROUND_TRIP);
		client.process().clock().step(-7_200_000_000L);
		assertThat(new Call(client).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@ParameterizedTest
	@ValueSource(strings = { "42", "42 43" })
	void waiterWhoseClockIsSetRightMeanwhileGetsTheLock(String keys) {
		Cluster cluster = new Cluster(this.world, 3);
		LeaseRequest request = LeaseRequest.of(LockName.of("orders", List.of(keys.split(" "))));
		Call first = new Call(cluster.client(), request);
		cluster.pass(ROUND_TRIP);
		Client client = cluster.client(new SimulatedClock(this.world, 1, 7_200_000_000L));
		Call second = new Call(client, request, Duration.ofMinutes(10));
		cluster.pass(Duration.ofSeconds(10));
		client.process().clock().step(-7_200_000_000L);
		cluster.pass(Duration.ofSeconds(10));
		first.lease().release();
		cluster.pass(Duration.ofSeconds(2));
		assertThat(second.lease().isHeld()).isTrue();
	}

	@Test
	void leaseIsRenewedForAsLongAsItIsWanted() {
		Cluster cluster = new Cluster(this.world, 3);
		Call call = new Call(cluster.client());
		for (int minute = 0; minute < 60 * 30; minute++) {
			cluster.pass(Duration.ofMinutes(1));
			assertThat(call.lease().remaining()).isGreaterThan(Duration.ofSeconds(15));
		}
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Contended.class);
	}

	@Test
	void stoppedMinorityChangesNothing() {
		Cluster cluster = new Cluster(this.world, 5);
		cluster.host(0).stop();
		cluster.host(3).crash();
		Call call = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		assertThat(call.lease().isHeld()).isTrue();
		cluster.pass(Duration.ofMinutes(10));
		assertThat(call.lease().isHeld()).isTrue();
	}

	@Test
	void stoppedMajorityIsUnavailableWithTheVoteOfEachNode() {
		Cluster cluster = new Cluster(this.world, 3);
		cluster.host(0).stop();
		cluster.host(2).crash();
		Call call = new Call(cluster.client());
		cluster.pass(QuorumSettings.DEFAULT_STORE_TIMEOUT);
		assertThat(call.result()).isInstanceOfSatisfying(AcquireResult.Unavailable.class,
				(unavailable) -> assertThat(unavailable.votes()).extracting(NodeVote::vote)
					.containsExactly(Vote.UNREACHABLE, Vote.GRANTED, Vote.UNREACHABLE));
	}

	@Test
	void grantsOfAFailedAttemptAreReleased() {
		Cluster cluster = new Cluster(this.world, 3);
		cluster.host(0).stop();
		cluster.host(2).stop();
		new Call(cluster.client());
		cluster.pass(QuorumSettings.DEFAULT_STORE_TIMEOUT.plusMillis(10));
		cluster.host(0).go();
		cluster.host(2).go();
		Call other = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		assertThat(other.lease().isHeld()).isTrue();
	}

	@Test
	void leaseWithoutAMajorityIsLostBeforeAnotherCanHaveIt() {
		Cluster cluster = new Cluster(this.world, 3);
		Call first = new Call(cluster.client());
		cluster.pass(Duration.ofSeconds(5));
		List<String> signals = new ArrayList<>();
		first.lease().onLost(() -> signals.add("lost"));
		first.client().connections().forEach((connection) -> first.client().process().pause());
		Client other = cluster.client();
		Call second = new Call(other, ORDER, Duration.ofMinutes(5));
		while (second.result() == null) {
			cluster.pass(Duration.ofMillis(1));
		}
		assertThat(first.lease().isHeld()).isFalse();
		first.client().process().resume();
		cluster.pass(Duration.ofMinutes(5));
		assertThat(signals).containsExactly("lost");
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(first.lease()::ensureHeld)
			.withMessageContaining("expired while this process was paused");
		assertThat(second.lease().isHeld()).isTrue();
	}

	@Test
	void leaseWhoseDeadlineTheWallClockHasReachedDoesNotComeBackOnOtherNodes() {
		Cluster cluster = new Cluster(this.world, 3);
		Call call = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		Client client = call.client();
		client.connections().get(1).cut(true);
		client.connections().get(2).cut(true);
		client.process().clock().step(-20_000_000);
		cluster.pass(Duration.ofSeconds(12));
		client.process().clock().step(34_000_000);
		assertThat(EngineAccess.wouldBeHeld(call.lease(), client.process().clock())).isFalse();
		// The session on the first node is given up; those on the others end later
		new Call(client, LeaseRequest.of("another"), Duration.ZERO);
		assertThat(call.lease().isHeld()).isFalse();
	}

	@Test
	void leaseIsLostNoLaterThanItsDeadlineIfNodesStop() {
		Cluster cluster = new Cluster(this.world, 3);
		Call call = new Call(cluster.client());
		cluster.pass(Duration.ofSeconds(5));
		long[] lostAt = { 0 };
		call.lease().onLost(() -> lostAt[0] = this.world.now());
		cluster.host(0).stop();
		cluster.host(1).stop();
		Duration remaining = call.lease().remaining();
		long deadline = this.world.now() + remaining.toNanos();
		cluster.pass(Duration.ofMinutes(1));
		assertThat(lostAt[0]).isBetween(deadline, deadline + 1);
	}

	@Test
	void grantsAreRestoredOnANodeThatForgotEverything() {
		Cluster cluster = new Cluster(this.world, 3);
		Call call = new Call(cluster.client());
		cluster.pass(Duration.ofSeconds(1));
		for (int i = 0; i < 3; i++) {
			cluster.host(i).node().wipe();
			cluster.pass(Duration.ofSeconds(60));
		}
		assertThat(call.lease().isHeld()).isTrue();
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Contended.class);
	}

	@Test
	void newNodesVoteOnceTheyAreOlderThanAnyLease() {
		Cluster cluster = new Cluster(this.world, 3);
		cluster.hosts().forEach((host) -> host.node().wipe());
		cluster.pass(Duration.ofSeconds(12));
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOfSatisfying(
				AcquireResult.Unavailable.class,
				(unavailable) -> assertThat(unavailable.votes()).filteredOn((vote) -> vote.vote() == Vote.QUARANTINED)
					.hasSizeGreaterThanOrEqualTo(2)
					.allSatisfy((vote) -> assertThat(vote.detail()).contains("grants its first locks in 18 s")));
		cluster.pass(Duration.ofSeconds(18));
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void correctedClockDoesNotProlongTheQuarantine() {
		Cluster cluster = new Cluster(this.world, 1);
		cluster.host(0).node().clock().step(7_200_000_000L);
		cluster.host(0).restart(false);
		new Call(cluster.client()).after(cluster, ROUND_TRIP);
		cluster.host(0).node().clock().step(-7_200_000_000L);
		new Call(cluster.client()).after(cluster, ROUND_TRIP);
		cluster.pass(Duration.ofSeconds(31));
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void quarantineEndsEvenWithoutInstances() {
		Cluster cluster = new Cluster(this.world, 1);
		cluster.host(0).restart(true);
		for (int i = 0; i < 6; i++) {
			Client shortLived = cluster.client();
			assertThat(new Call(shortLived).after(cluster, Duration.ofSeconds(5)))
				.isInstanceOf(AcquireResult.Unavailable.class);
			shortLived.process().kill();
		}
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP.multipliedBy(2)))
			.isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void nodeThatLostItsDataDoesNotVoteForOneRestartGuard() {
		Cluster cluster = new Cluster(this.world, 3);
		Call held = new Call(cluster.client());
		cluster.pass(Duration.ofSeconds(15));
		cluster.host(0).crash();
		cluster.host(0).restart(false);
		cluster.host(1).stop();
		Call other = new Call(cluster.client(), LeaseRequest.of("other"), Duration.ZERO);
		cluster.pass(QuorumSettings.DEFAULT_STORE_TIMEOUT);
		assertThat(other.result()).isInstanceOfSatisfying(AcquireResult.Unavailable.class, (unavailable) -> {
			assertThat(unavailable.votes().get(0).vote()).isEqualTo(Vote.QUARANTINED);
			assertThat(unavailable.votes().get(0).detail()).contains("grants its first locks in 30 s");
		});
		cluster.host(1).go();
		cluster.pass(Duration.ofSeconds(31));
		cluster.host(1).stop();
		assertThat(new Call(cluster.client(), LeaseRequest.of("other"), Duration.ZERO).after(cluster, ROUND_TRIP))
			.isInstanceOf(AcquireResult.Acquired.class);
		assertThat(held.lease().isHeld()).isTrue();
	}

	@Test
	void leaseTimeLongerThanTheGuardIsRefused() {
		Cluster cluster = new Cluster(this.world, 3);
		Client client = cluster.client();
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new Call(client, ORDER.withLeaseTime(Duration.ofSeconds(31)), Duration.ZERO))
			.withMessageContaining("could grant a lock with a lease");
	}

	@Test
	void leaseForgottenByAMajorityIsRememberedBeforeTheyVote() {
		Cluster cluster = new Cluster(this.world, 3);
		Call call = new Call(cluster.client());
		cluster.pass(Duration.ofSeconds(1));
		cluster.host(0).node().wipe();
		cluster.host(1).node().wipe();
		cluster.pass(Duration.ofMinutes(5));
		assertThat(call.lease().isHeld()).isTrue();
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Contended.class);
	}

	@Test
	void leaseOfAHolderWhoCannotRemindTheNodesEndsWithItsTime() {
		Cluster cluster = new Cluster(this.world, 3);
		Call call = new Call(cluster.client());
		cluster.pass(Duration.ofSeconds(1));
		cluster.hosts().forEach((host) -> host.node().wipe());
		call.client().connections().forEach((connection) -> connection.cut(true));
		cluster.pass(Duration.ofSeconds(28));
		assertThat(call.lease().isHeld()).isTrue();
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Unavailable.class);
		cluster.pass(Duration.ofSeconds(3));
		assertThat(call.lease().isHeld()).isFalse();
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void maxHoldGivesTheLeaseUp() {
		Cluster cluster = new Cluster(this.world, 3);
		Call call = new Call(cluster.client(), ORDER.withMaxHold(Duration.ofMinutes(1)), Duration.ZERO);
		cluster.pass(Duration.ofMinutes(1).plus(ROUND_TRIP).plus(ROUND_TRIP));
		assertThat(call.lease().isHeld()).isFalse();
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(call.lease()::ensureHeld)
			.withMessageContaining("max-hold");
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@ParameterizedTest
	@CsvSource({ "60000, 30000", "5000, 5000", "5, 304" })
	void lockOfADeadHolderIsFreeAfterItsMaxHoldIfTheLeaseTimeAllows(long maxHold, long free) {
		Cluster cluster = new Cluster(this.world, 3);
		Call call = new Call(cluster.client(), ORDER.withMaxHold(Duration.ofMillis(maxHold)));
		cluster.pass(ROUND_TRIP);
		call.client().process().kill();
		cluster.pass(Duration.ofMillis(free - 3));
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Contended.class);
		cluster.pass(Duration.ofMillis(2));
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void waiterGetsTheLockSoonAfterTheRelease() {
		Cluster cluster = new Cluster(this.world, 3);
		Call first = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		Call second = new Call(cluster.client(), ORDER, Duration.ofSeconds(5));
		cluster.pass(Duration.ofSeconds(2));
		assertThat(second.result()).isNull();
		first.lease().release();
		cluster.pass(Duration.ofMillis(510));
		assertThat(second.lease().isHeld()).isTrue();
	}

	@Test
	void waitEndsWithTheWaitTime() {
		Cluster cluster = new Cluster(this.world, 3);
		new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		Call second = new Call(cluster.client(), ORDER, Duration.ofSeconds(3));
		cluster.pass(Duration.ofMillis(2999));
		assertThat(second.result()).isNull();
		cluster.pass(ROUND_TRIP.multipliedBy(3));
		assertThat(second.result()).isInstanceOf(AcquireResult.Contended.class);
	}

	@Test
	void cancelledWaitLeavesNothingBehind() {
		Cluster cluster = new Cluster(this.world, 3);
		Call first = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		Call second = new Call(cluster.client(), ORDER, Duration.ofMinutes(1));
		cluster.pass(ROUND_TRIP);
		second.cancel();
		first.lease().release();
		cluster.pass(Duration.ofMinutes(2));
		assertThat(second.result()).isNull();
		cluster.hosts().forEach((host) -> assertThat(host.node().occupied()).isEmpty());
		assertThat(EngineAccess.watched(second.client().manager().engine())).isZero();
	}

	@Test
	void sessionsEndOnceTheyCarryNothing() {
		Cluster cluster = new Cluster(this.world, 5);
		Call call = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		call.lease().release();
		cluster.pass(Duration.ofMinutes(2));
		assertThat(EngineAccess.watched(call.client().manager().engine())).isZero();
		cluster.hosts().forEach((host) -> assertThat(host.node().occupied()).isEmpty());
	}

	@Test
	void releaseIsRepeatedUntilTheNodeConfirms() {
		Cluster cluster = new Cluster(this.world, 3);
		Call first = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		Client client = first.client();
		Call kept = new Call(client, LeaseRequest.of("another"), Duration.ZERO);
		cluster.pass(ROUND_TRIP);
		client.connections().get(0).cut(true);
		client.connections().get(1).cut(true);
		first.lease().release();
		cluster.pass(Duration.ofSeconds(1));
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Contended.class);
		client.connections().get(0).cut(false);
		client.connections().get(1).cut(false);
		cluster.pass(Duration.ofSeconds(8));
		assertThat(kept.lease().isHeld()).isTrue();
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void sessionThatANodeOpenedUnheardIsClosedUntilTheNodeConfirms() {
		Cluster cluster = new Cluster(this.world, 3);
		Client client = cluster.client();
		cluster.host(0).stop();
		cluster.host(1).stop();
		Call call = new Call(client);
		cluster.pass(ROUND_TRIP);
		client.connections().get(0).cut(true);
		client.connections().get(1).cut(true);
		assertThat(call.after(cluster, QuorumSettings.DEFAULT_STORE_TIMEOUT))
			.isInstanceOf(AcquireResult.Unavailable.class);
		cluster.host(0).go();
		cluster.host(1).go();
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Contended.class);
		client.connections().get(0).cut(false);
		client.connections().get(1).cut(false);
		cluster.pass(Duration.ofSeconds(3));
		assertThat(new Call(cluster.client()).after(cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void messageOfANewerVersionIsIgnored() {
		Cluster cluster = new Cluster(this.world, 1);
		LockEngine engine = cluster.client().manager().engine();
		List<String> heard = new ArrayList<>();
		engine.coordination().channels().listen("news", heard::add);
		try (RecordedLog log = new RecordedLog(NodeLink.class.getName())) {
			List.of("v2 first", "v2", "second")
				.forEach((text) -> engine.coordination().channels().announce("news", text));
			cluster.pass(ROUND_TRIP);
			assertThat(heard).containsExactly("v2", "second");
			assertThat(log.lines()).containsExactly("DEBUG Ignoring a message of a newer version (format 2)");
		}
	}

	@Test
	void closeReleasesEverything() {
		Cluster cluster = new Cluster(this.world, 3);
		Call call = new Call(cluster.client());
		cluster.pass(ROUND_TRIP);
		boolean[] closed = { false };
		call.lease().release();
		call.client().manager().engine().close(Duration.ZERO).thenRun(() -> closed[0] = true);
		cluster.pass(ROUND_TRIP);
		assertThat(closed[0]).isTrue();
		cluster.hosts().forEach((host) -> assertThat(host.node().occupied()).isEmpty());
		assertThat(EngineAccess.watched(call.client().manager().engine())).isZero();
		assertThat(new Call(call.client()).result()).isInstanceOf(AcquireResult.Closed.class);
	}

}
