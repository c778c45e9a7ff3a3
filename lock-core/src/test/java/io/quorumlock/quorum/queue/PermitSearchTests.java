package io.quorumlock.quorum.queue;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedHost;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What it takes to find a free permit, on simulated nodes. */
class PermitSearchTests {

	private static final Duration ROUND_TRIP = Duration.ofMillis(1);

	private static final Duration SEARCH = ROUND_TRIP.multipliedBy(3);

	private static final Duration LONG = Duration.ofMinutes(5);

	private static final LeaseRequest HUNDRED = LeaseRequest.of("partner").withPermits(100);

	private Cluster cluster;

	private CountingClient bob;

	private List<Call> held;

	/** Lets another instance hold the first permits, as version 0.3 would choose them. */
	private void start(int nodes, int heldElsewhere) {
		this.cluster = new Cluster(new World(1), nodes);
		this.bob = new CountingClient(this.cluster, "bob");
		Cluster.Client ann = this.cluster.client();
		this.held = IntStream.rangeClosed(1, heldElsewhere)
			.mapToObj((number) -> new Call(ann, LeaseRequest.of(HUNDRED.lock().permit(number))))
			.toList();
		this.cluster.pass(SEARCH);
		assertThat(this.held).allMatch((call) -> call.lease().isHeld());
	}

	private Call call(Duration wait) {
		return new Call(this.bob.client(), HUNDRED, wait);
	}

	@Test
	void uncontendedCallTakesOneRoundTripAndNoSurvey() {
		start(3, 0);
		assertThat(call(LONG).after(this.cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
		assertThat(this.bob.count(Operation.QueryOwner.class)).isZero();
	}

	@ParameterizedTest
	@CsvSource({ "1, 50, 0", "1, 99, 0", "1, 50, 5000", "1, 99, 5000", "3, 50, 0", "3, 99, 0", "3, 50, 5000",
			"3, 99, 5000", "3, 99, 1" })
	void freePermitIsFoundInThreeRoundTripsWithTwoTries(int nodes, int heldElsewhere, int waitMillis) {
		start(nodes, heldElsewhere);
		assertThat(call(Duration.ofMillis(waitMillis)).after(this.cluster, SEARCH))
			.isInstanceOf(AcquireResult.Acquired.class);
		assertThat(this.bob.count(Operation.Acquire.class)).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void callWithoutWaitTimeLearnsInTwoRoundTripsThatNoneIsFree(int nodes) {
		start(nodes, 100);
		assertThat(call(Duration.ZERO).after(this.cluster, ROUND_TRIP.multipliedBy(2)))
			.isInstanceOf(AcquireResult.Contended.class);
		assertThat(this.bob.count(Operation.Acquire.class)).isOne();
		assertThat(EngineAccess.queued(this.bob.client().manager().engine())).isZero();
	}

	@Test
	void hungMinorityCostsNothing() {
		start(3, 99);
		this.cluster.host(2).stop();
		assertThat(call(Duration.ZERO).after(this.cluster, SEARCH)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void permitsThatAreFreeOnlyOnAMinorityAreNotTried() {
		start(3, 0);
		Cluster.Client ann = this.cluster.client();
		ann.connections().get(0).cut(true);
		IntStream.range(0, 99).forEach((i) -> new Call(ann, HUNDRED));
		this.cluster.pass(SEARCH);
		assertThat(call(Duration.ZERO).after(this.cluster, SEARCH)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void tokenOfAnInstanceWhoseClockIsAheadCostsNoRoundTrip() {
		start(1, 99);
		Cluster.Client early = this.cluster.client(new SimulatedClock(this.cluster.world(), 1, 1_000_000));
		Call last = new Call(early, LeaseRequest.of(HUNDRED.lock().permit(100)));
		this.cluster.pass(SEARCH);
		last.lease().release();
		this.cluster.pass(SEARCH);
		assertThat(call(Duration.ZERO).after(this.cluster, SEARCH)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void permitOnSeveralKeysIsFreeOnlyIfAllOfThemAre() {
		start(1, 0);
		Cluster.Client ann = this.cluster.client();
		IntStream.range(0, 19).forEach((i) -> new Call(ann, LeaseRequest.of("accounts", "2").withPermits(20)));
		this.cluster.pass(SEARCH);
		LeaseRequest both = LeaseRequest.of(LockName.of("accounts", List.of("1", "2"))).withPermits(20);
		assertThat(new Call(this.bob.client(), both).after(this.cluster, SEARCH))
			.isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void callersOfOneInstanceShareTheSurvey() {
		start(3, 60);
		List<Call> calls = Stream.generate(() -> call(Duration.ZERO)).limit(45).toList();
		this.cluster.pass(SEARCH.plus(ROUND_TRIP));
		assertThat(calls.subList(0, 40)).allMatch((call) -> call.lease().isHeld());
		assertThat(calls.subList(40, 45)).allMatch((call) -> call.result() instanceof AcquireResult.Contended);
		assertThat(this.bob.count(Operation.QueryOwner.class)).isLessThanOrEqualTo(101);
	}

	@Test
	void instancesThatSearchAtTheSameTimeAllGetAPermitSoon() {
		start(1, 50);
		List<Call> calls = Stream.generate(() -> new Call(this.cluster.client(), HUNDRED)).limit(10).toList();
		this.cluster.pass(ROUND_TRIP.multipliedBy(7));
		assertThat(calls).allMatch((call) -> call.lease().isHeld());
	}

	@Test
	void callerIsNotRefusedByASurveyFromBeforeItCame() {
		start(1, 100);
		Call first = call(Duration.ZERO);
		this.cluster.pass(ROUND_TRIP.plus(ROUND_TRIP.dividedBy(4)));
		this.held.get(70).lease().release();
		this.cluster.pass(ROUND_TRIP.multipliedBy(5).dividedBy(8));
		assertThat(call(Duration.ZERO).after(this.cluster, SEARCH)).isInstanceOf(AcquireResult.Acquired.class);
		assertThat(first.result()).isInstanceOf(AcquireResult.Contended.class);
	}

	@Test
	void waitingCallerGetsThePermitThatIsReleasedFirst() {
		start(3, 100);
		Call call = call(LONG);
		this.cluster.pass(SEARCH);
		this.held.get(70).lease().release();
		assertThat(call.after(this.cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 5000 })
	void slowStoreOnlyDelaysTheSearch(int waitMillis) {
		start(1, 99);
		this.bob.setRoundTrip(Duration.ofMillis(300));
		assertThat(call(Duration.ofMillis(waitMillis)).after(this.cluster, Duration.ofMillis(900)))
			.isInstanceOf(AcquireResult.Acquired.class);
	}

	@ParameterizedTest
	@CsvSource({ "1, 0, 0", "1, 1, 0", "1, 2, 0", "3, 1, 0", "1, 0, 5000", "1, 1, 5000", "1, 2, 5000" })
	void stallOnlyDelaysTheSearch(int nodes, int roundTripsBefore, int waitMillis) {
		start(nodes, 99);
		Call call = call(Duration.ofMillis(waitMillis));
		stallAfter(roundTripsBefore, Duration.ofSeconds(2));
		assertThat(call.after(this.cluster, SEARCH)).isInstanceOf(AcquireResult.Acquired.class);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2 })
	void callerWithALongWaitTimeOutlastsAnOutage(int roundTripsBefore) {
		start(1, 99);
		Call call = call(LONG);
		stallAfter(roundTripsBefore, Duration.ofSeconds(8));
		assertThat(call.after(this.cluster, Duration.ofSeconds(1))).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void lostSurveyIsRepeated() {
		start(1, 99);
		Call call = call(Duration.ZERO);
		this.cluster.pass(ROUND_TRIP.dividedBy(2));
		this.bob.client().connections().get(0).cut(true);
		this.cluster.pass(ROUND_TRIP);
		this.bob.client().connections().get(0).cut(false);
		// The answer to a later request shows that the survey was lost
		new Call(this.bob.client(), LeaseRequest.of("other"));
		assertThat(call.after(this.cluster, Duration.ofSeconds(1))).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void callWithoutWaitTimeFailsAtOnceAfterTheStoreTimeout() {
		start(1, 99);
		this.cluster.host(0).stop();
		Call waiting = call(LONG);
		this.cluster.pass(Duration.ofSeconds(6));
		assertThat(call(Duration.ZERO).after(this.cluster, Duration.ZERO))
			.isInstanceOf(AcquireResult.Unavailable.class);
		assertThat(waiting.result()).isNull();
	}

	private void stallAfter(int roundTrips, Duration stall) {
		this.cluster.pass(ROUND_TRIP.multipliedBy(roundTrips));
		this.cluster.hosts().forEach(SimulatedHost::stop);
		this.cluster.pass(stall);
		this.cluster.hosts().forEach(SimulatedHost::go);
	}

	@ParameterizedTest
	@CsvSource({ "0, 5000", "1000, 1000", "3000, 3000", "5500, 5500" })
	void oneDeadlineAppliesToTheWholeSearch(int waitMillis, int deadlineMillis) {
		start(1, 99);
		this.bob.setRoundTrip(Duration.ofSeconds(2));
		Call call = call(Duration.ofMillis(waitMillis));
		this.cluster.pass(Duration.ofMillis(deadlineMillis - 1));
		assertThat(call.result()).isNull();
		assertThat(call.after(this.cluster, Duration.ofMillis(1))).isInstanceOf(AcquireResult.Unavailable.class);
		this.cluster.pass(Duration.ofSeconds(5));
		assertThat(EngineAccess.queued(this.bob.client().manager().engine())).isZero();
		assertThat(new Call(this.cluster.client(), HUNDRED).after(this.cluster, SEARCH))
			.isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void callerThatFindsAllPermitsTakenOnASlowStoreIsToldSo() {
		start(1, 100);
		this.bob.setRoundTrip(Duration.ofMillis(300));
		assertThat(call(Duration.ofSeconds(2)).after(this.cluster, Duration.ofSeconds(2)))
			.isInstanceOf(AcquireResult.Contended.class);
	}

}
