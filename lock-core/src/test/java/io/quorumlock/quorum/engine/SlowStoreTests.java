package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.NodeVote.Vote;
import io.quorumlock.QuorumHealth;
import io.quorumlock.event.LockEvent;
import io.quorumlock.event.NodeEvent;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedHost;
import io.quorumlock.simulation.Weather;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What callers see of a store that is slow, in virtual time. Calls for free locks are the
 * subject of {@code OverloadSimulationTests}.
 */
class SlowStoreTests {

	private static final Duration STORE_TIMEOUT = QuorumSettings.DEFAULT_STORE_TIMEOUT;

	private static final Duration ROUND_TRIP = Duration.ofMillis(300);

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42");

	private static final Weather SLOW = new Weather() {

		@Override
		public long delayNanos() {
			return ROUND_TRIP.toNanos() / 2;
		}

		@Override
		public boolean loses(boolean request) {
			return false;
		}

	};

	private final World world = new World(1);

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void storeThatKeepsAnsweringIsHealthyAndHasNoFailures(int nodes) {
		Cluster cluster = new Cluster(this.world, nodes);
		Client client = cluster.client(SLOW);
		new Call(client, LeaseRequest.of("first")).after(cluster, SECOND);
		List<LockEvent> events = new ArrayList<>();
		client.manager().engine().monitor().listen(events::add);
		long failed = failures(client);
		for (int i = 0; i < 40; i++) {
			assertThat(new Call(client, LeaseRequest.of("orders", "" + i)).after(cluster, ROUND_TRIP))
				.isInstanceOf(AcquireResult.Acquired.class);
		}
		List<QuorumHealth> health = new ArrayList<>();
		client.manager().engine().monitor().probe(health::add);
		cluster.pass(ROUND_TRIP);
		assertThat(health).singleElement().matches(QuorumHealth::hasQuorum);
		assertThat(failures(client)).isEqualTo(failed);
		assertThat(events).anyMatch(NodeEvent.Renewed.class::isInstance)
			.noneMatch(NodeEvent.RenewalFailed.class::isInstance);
	}

	@Test
	void slowStoreGetsNoMoreRenewalsThanAFastOne() {
		Cluster cluster = new Cluster(this.world, 1);
		Client client = cluster.client(SLOW);
		new Call(client).after(cluster, SECOND);
		List<LockEvent> events = new ArrayList<>();
		client.manager().engine().monitor().listen(events::add);
		cluster.pass(Duration.ofMinutes(1));
		assertThat(events).filteredOn(NodeEvent.Renewed.class::isInstance).hasSizeBetween(5, 7);
	}

	private static long failures(Client client) {
		return client.manager().engine().monitor().nodes().stream().mapToLong((node) -> node.failed()).sum();
	}

	@ParameterizedTest
	@ValueSource(ints = { 700, 800, 900, 1000, 1100, 1200, 1300, 2000, 5000 })
	void lockThatStaysHeldIsReportedAsTakenWheneverTheWaitEnds(int waitMillis) {
		Cluster cluster = new Cluster(this.world, 1);
		new Call(cluster.client()).after(cluster, SECOND);
		Duration wait = Duration.ofMillis(waitMillis);
		assertThat(new Call(cluster.client(SLOW), ORDER, wait).after(cluster, wait.plusMillis(50)))
			.isInstanceOf(AcquireResult.Contended.class);
	}

	@ParameterizedTest
	@ValueSource(ints = { 900, 1000, 1100, 1200, 2000, 5000 })
	void quarantineIsReportedAsTheReasonWheneverTheWaitEnds(int waitMillis) {
		Cluster cluster = new Cluster(this.world, 1);
		cluster.host(0).crash();
		cluster.host(0).restart(false);
		Duration wait = Duration.ofMillis(waitMillis);
		assertThat(new Call(cluster.client(SLOW), ORDER, wait).after(cluster, wait.plusMillis(50)))
			.isInstanceOfSatisfying(AcquireResult.Unavailable.class,
					(unavailable) -> assertThat(unavailable.votes().get(0).vote()).isEqualTo(Vote.QUARANTINED));
	}

	@Test
	void storeThatStopsDuringTheWaitIsReportedAsUnavailable() {
		Cluster cluster = new Cluster(this.world, 1);
		new Call(cluster.client()).after(cluster, SECOND);
		Call call = new Call(cluster.client(SLOW), ORDER, Duration.ofSeconds(3));
		cluster.pass(SECOND);
		cluster.host(0).stop();
		assertThat(call.after(cluster, Duration.ofSeconds(2))).isInstanceOf(AcquireResult.Unavailable.class);
	}

	@Test
	void waitTimeIsTheDeadlineAlsoForCallersBehindEachOtherAndForSeveralKeys() {
		Cluster cluster = new Cluster(this.world, 1);
		Client client = cluster.client();
		cluster.host(0).stop();
		LeaseRequest both = LeaseRequest.of(LockName.of("accounts", List.of("a", "b")));
		List<Call> calls = List.of(new Call(client, ORDER, SECOND), new Call(client, ORDER, SECOND),
				new Call(client, both, SECOND));
		cluster.pass(SECOND.minusMillis(1));
		assertThat(calls).allMatch((call) -> call.result() == null);
		cluster.pass(Duration.ofMillis(51));
		assertThat(calls).allMatch((call) -> call.result() != null);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 6 })
	void callersBehindEachOtherAreAllToldThatTheStoreIsUnavailable(int silentSeconds) {
		Cluster cluster = new Cluster(this.world, 1);
		Client client = cluster.client();
		cluster.host(0).stop();
		new Call(client, LeaseRequest.of("first"));
		cluster.pass(Duration.ofSeconds(silentSeconds));
		List<Call> calls = Stream.of(2000, 2000, 2010, 1000, 2000)
			.map((millis) -> new Call(client, ORDER, Duration.ofMillis(millis)))
			.toList();
		cluster.pass(Duration.ofSeconds(3));
		assertThat(calls).extracting(Call::result).hasOnlyElementsOfType(AcquireResult.Unavailable.class);
	}

	@Test
	void callWithoutAWaitTimeBehindAnotherIsToldThatTheStoreIsUnavailableOnceItIsDown() {
		Cluster cluster = new Cluster(this.world, 1);
		Client client = cluster.client();
		cluster.host(0).stop();
		new Call(client, ORDER, Duration.ofSeconds(30));
		cluster.pass(SECOND);
		assertThat(new Call(client, ORDER).after(cluster, Duration.ZERO)).isInstanceOf(AcquireResult.Contended.class);
		cluster.pass(STORE_TIMEOUT);
		assertThat(new Call(client, ORDER).after(cluster, Duration.ZERO)).isInstanceOf(AcquireResult.Unavailable.class);
	}

	@Test
	void callerThatHasWaitedForAHolderOfItsOwnInstanceIsToldThatTheLockWasTaken() {
		Cluster cluster = new Cluster(this.world, 1);
		Client client = cluster.client(SLOW);
		Call holder = new Call(client, ORDER);
		cluster.pass(SECOND);
		// With another lease time, the next caller has to ask the store
		new Call(client, ORDER.withLeaseTime(Duration.ofSeconds(20)), STORE_TIMEOUT);
		Call last = new Call(client, ORDER, SECOND);
		cluster.pass(SECOND.minus(ROUND_TRIP.dividedBy(2)));
		holder.lease().release();
		assertThat(last.after(cluster, SECOND)).isInstanceOf(AcquireResult.Contended.class);
	}

	@Test
	void callerBehindAnotherIsToldThatTheLockIsTakenOnceTheStoreIsBack() {
		Cluster cluster = new Cluster(this.world, 1);
		new Call(cluster.client(), ORDER).after(cluster, SECOND);
		Client client = cluster.client();
		cluster.host(0).stop();
		new Call(client, ORDER, Duration.ofSeconds(30));
		cluster.pass(STORE_TIMEOUT.plus(SECOND));
		cluster.host(0).go();
		cluster.pass(SECOND);
		assertThat(new Call(client, ORDER, SECOND).after(cluster, SECOND)).isInstanceOf(AcquireResult.Contended.class);
	}

	@Test
	void callWithoutAWaitTimeSurvivesAStallThatOutlastsItsLeaseTime() {
		Cluster cluster = new Cluster(this.world, 1);
		cluster.host(0).stop();
		Call call = new Call(cluster.client(), ORDER.withLeaseTime(Duration.ofSeconds(2)));
		cluster.pass(Duration.ofSeconds(3));
		cluster.host(0).go();
		assertThat(call.after(cluster, SECOND)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void shortestHoldOutlastsAShutdownOnASlowStore() {
		Cluster cluster = new Cluster(this.world, 1);
		Client client = cluster.client(SLOW);
		Call call = new Call(client, ORDER.withMinHold(Duration.ofMinutes(10)));
		cluster.pass(SECOND);
		call.lease().release();
		client.manager().engine().close(Duration.ZERO);
		cluster.pass(Duration.ofMinutes(2));
		assertThat(new Call(cluster.client(), ORDER).after(cluster, SECOND))
			.isInstanceOf(AcquireResult.Contended.class);
	}

	@Test
	void healthIsKnownBeforeALongStoreTimeoutIsOver() {
		Cluster cluster = new Cluster(this.world, 1);
		Client client = cluster.client((settings) -> settings.withStoreTimeout(Duration.ofMinutes(1)));
		cluster.host(0).stop();
		List<QuorumHealth> health = new ArrayList<>();
		client.manager().engine().monitor().probe(health::add);
		cluster.pass(STORE_TIMEOUT);
		assertThat(health).singleElement().matches((each) -> !each.hasQuorum());
	}

	@Test
	void lockOnSeveralKeysIsGrantedAfterAStall() {
		Cluster cluster = new Cluster(this.world, 3);
		cluster.hosts().forEach(SimulatedHost::stop);
		Call call = new Call(cluster.client(), LeaseRequest.of(LockName.of("accounts", List.of("a", "b"))));
		cluster.pass(Duration.ofSeconds(4));
		cluster.hosts().forEach(SimulatedHost::go);
		assertThat(call.after(cluster, Duration.ofMillis(1))).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void waitTimeMayOutlastTheStoreTimeout() {
		Cluster cluster = new Cluster(this.world, 1);
		cluster.host(0).stop();
		Call call = new Call(cluster.client(), ORDER, Duration.ofSeconds(30));
		cluster.pass(Duration.ofSeconds(20));
		cluster.host(0).go();
		assertThat(call.after(cluster, SECOND)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void checkpointsAndReleasesWaitForTheStore() {
		Cluster cluster = new Cluster(this.world, 1);
		Call call = new Call(cluster.client(SLOW));
		cluster.pass(SECOND);
		var saved = call.lease().checkpoint("progress").saveAsync("half", Duration.ofHours(1)).toCompletableFuture();
		cluster.pass(SECOND);
		assertThat(saved).isCompleted();
		var released = call.lease().release().toCompletableFuture();
		cluster.pass(ROUND_TRIP.minusMillis(1));
		assertThat(released).isNotDone();
		cluster.pass(Duration.ofMillis(1));
		assertThat(released).isCompleted();
	}

	@Test
	void callWithoutAWaitTimeSurvivesALostRequest() {
		Cluster cluster = new Cluster(this.world, 1);
		Client client = cluster.client();
		client.connections().get(0).cut(true);
		Call call = new Call(client);
		cluster.pass(Duration.ofMillis(1));
		client.connections().get(0).cut(false);
		assertThat(call.after(cluster, SECOND)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void pauseOfThisProcessDoesNotCountAsSilenceOfTheStore() {
		Cluster cluster = new Cluster(this.world, 1);
		Client client = cluster.client();
		cluster.host(0).stop();
		new Call(client, LeaseRequest.of("first"));
		cluster.pass(SECOND);
		client.process().pause();
		cluster.pass(STORE_TIMEOUT.multipliedBy(2));
		client.process().resume();
		Call call = new Call(client);
		cluster.pass(Duration.ofMillis(1));
		cluster.host(0).go();
		assertThat(call.after(cluster, SECOND)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void silentStoreNamesThePropertyThatLimitsTheWait() {
		Cluster cluster = new Cluster(this.world, 1);
		Client client = cluster.client();
		cluster.host(0).stop();
		new Call(client).after(cluster, STORE_TIMEOUT);
		assertThat(new Call(client).after(cluster, Duration.ZERO)).isInstanceOfSatisfying(
				AcquireResult.Unavailable.class, (unavailable) -> assertThat(unavailable.votes().get(0).detail())
					.isEqualTo("no answer for 5000 ms, which is lock.store-timeout; check the store and the network"));
	}

	@Test
	void withoutAStoreTimeoutTheNodeTimeoutIsTheLimit() {
		Cluster cluster = new Cluster(this.world, 1);
		Client client = cluster.client((settings) -> settings.withStoreTimeout(Duration.ZERO));
		cluster.host(0).stop();
		assertThat(new Call(client).after(cluster, Duration.ofMillis(50)))
			.isInstanceOf(AcquireResult.Unavailable.class);
	}

}
