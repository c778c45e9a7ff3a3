package io.quorumlock.quorum.rollcall;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumHealth;
import io.quorumlock.node.ProtocolFlag;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.Participation;
import io.quorumlock.simulation.Weather;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** What the roll call gains and costs with the default times, in virtual time. */
class RollCallTests {

	private Cluster cluster = cluster(1);

	@ParameterizedTest
	@ValueSource(ints = { 0, 5, 18 })
	void emptiedNodeGrantsAgainWithinThreeSecondsAndKeepsWhatIsHeld(int secondsAway) {
		Client ann = start();
		Client bob = start();
		Lease held = acquire(ann, "held");
		this.cluster.host(0).crash();
		pass(secondsAway * 1000L);
		this.cluster.host(0).restart(false);
		CompletableFuture<AcquireResult> taken = ask(bob, "held", 5000);
		assertThat(millisUntilGrant(bob)).isBetween(2000L, 3000L);
		pass(60_000);
		assertThat(taken.getNow(null)).isInstanceOf(AcquireResult.Contended.class);
		assertThat(held.isHeld()).isTrue();
	}

	@Test
	void leaseSurvivesLossesInQuickSuccession() {
		Client ann = start();
		start();
		Lease held = acquire(ann, "held");
		for (int i = 0; i < 30; i++) {
			this.cluster.host(0).restart(false);
			assertThat(millisUntilGrant(ann)).isBetween(2000L, 3000L);
			pass(100);
		}
		assertThat(held.isHeld()).isTrue();
	}

	@Test
	void loneInstanceWaitsAWholeGuardAfterALossAndKeepsWhatItHolds() {
		Client ann = start();
		Lease held = acquire(ann, "held");
		this.cluster.host(0).restart(false);
		pass(100);
		assertThat(detail(ann)).contains("this instance was the only one");
		assertThat(millisUntilGrant(ann)).isBetween(29_000L, 31_000L);
		assertThat(held.isHeld()).isTrue();
	}

	@Test
	void noCallFailsWhileThreeNodesAreRestartedOneAfterTheOther() {
		this.cluster = cluster(3);
		Client ann = start();
		Client bob = start();
		Lease held = acquire(bob, "held");
		for (int node = 0; node < 3; node++) {
			this.cluster.host(node).restart(false);
			for (int call = 0; call < 100; call++) {
				acquire(ann, "free").release();
				pass(50);
			}
		}
		assertThat(held.isHeld()).isTrue();
	}

	@ParameterizedTest
	@EnumSource(Absence.class)
	void absentInstanceIsWaitedFor(Absence absence) {
		Client ann = start();
		Client bob = start();
		acquire(bob, "held");
		switch (absence) {
			case KILLED -> bob.process().kill();
			case PAUSED -> bob.process().pause();
			case CUT_OFF -> bob.connections().get(0).cut(true);
			case CLOSED_WITH_A_LOCK -> bob.manager().engine().close(Duration.ZERO);
		}
		pass(100);
		try (RecordedLog log = new RecordedLog(RollCallLog.class.getName())) {
			this.cluster.host(0).restart(false);
			pass(5000);
			assertThat(detail(ann)).contains("at the latest; the roll call is waiting for 1 of 2 instances");
			assertThat(millisUntilGrant(ann)).isBetween(24_900L, 26_000L);
			assertThat(log.lines()).singleElement().asString().contains("waiting for 1 of 2 instances");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void instanceThatShutsDownIsNotWaitedFor(boolean duringTheRollCall) {
		Client ann = start();
		Client bob = start();
		if (duringTheRollCall) {
			this.cluster.host(0).restart(false);
		}
		else {
			// Otherwise, the remaining instance would be alone
			start();
		}
		bob.manager().engine().close(Duration.ZERO);
		pass(100);
		if (!duringTheRollCall) {
			this.cluster.host(0).restart(false);
		}
		assertThat(millisUntilGrant(ann)).isLessThan(3000L);
	}

	@Test
	void instanceThatLeavesALockTakenDelaysNoNewcomer() {
		Client ann = start();
		acquire(ann, "held");
		ann.manager().engine().close(Duration.ZERO);
		pass(100);
		start();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 5 })
	void startAfterAKillHasFullLeasesAndRolesAtOnce(int survivors) {
		for (int i = 0; i < survivors; i++) {
			start();
		}
		for (int i = 0; i < 10; i++) {
			Client client = start();
			assertThat(acquire(client, "held" + i).remaining()).isGreaterThan(Duration.ofSeconds(20));
			if (i == 9) {
				assertThat(role(client)).isInstanceOf(AcquireResult.Acquired.class);
			}
			pass(i * 4000L);
			client.process().kill();
			pass(500);
		}
	}

	@Test
	void newcomerAfterAllWereKilledHasShortLeasesAndNoRoleUntilTheirViewHasRunOut() {
		List.of(start(), start()).forEach((client) -> client.process().kill());
		Client ann = this.cluster.client();
		CompletableFuture<Void> introduction = rollCall(ann).introduction();
		pass(2100);
		assertThat(introduction).isDone();
		assertThat(detail(ann)).contains("waiting to be admitted by a running instance");
		Lease held = acquire(ann, "held");
		assertThat(role(ann)).isInstanceOf(AcquireResult.Unavailable.class);
		pass(22_000);
		assertThat(held.remaining()).isPositive().isLessThan(Duration.ofSeconds(2));
		pass(4000);
		assertThat(held.remaining()).isGreaterThan(Duration.ofSeconds(20));
		assertThat(role(ann)).isInstanceOf(AcquireResult.Acquired.class);
		assertThat(detail(ann)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void newcomerThatLosesAShortLeaseIsToldWhy(boolean isPaused) {
		List.of(start(), start()).forEach((client) -> client.process().kill());
		Client ann = this.cluster.client();
		pass(100);
		Lease held = acquire(ann, "held");
		ann.connections().get(0).cut(!isPaused);
		if (isPaused) {
			ann.process().pause();
		}
		pass(2500);
		ann.process().resume();
		pass(100);
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(held::ensureHeld)
			.withMessageContaining(isPaused ? "this process was paused" : "could not be renewed")
			.withMessageContaining("lasted only 2 s, because this instance was new")
			.withMessageNotContaining("did not confirm");
	}

	@ParameterizedTest
	@CsvSource({ "cut, 2", "cut, 3", "crash, 2", "crash, 3", "paused, 3" })
	void newcomerOnThreeNodesIsToldWhyItsLeaseWasShort(String fault, int nodes) {
		this.cluster = cluster(3);
		List.of(start(), start()).forEach((client) -> client.process().kill());
		Client ann = this.cluster.client();
		pass(100);
		Lease held = acquire(ann, "held");
		for (int node = 0; node < nodes; node++) {
			switch (fault) {
				case "cut" -> ann.connections().get(node).cut(true);
				case "crash" -> this.cluster.host(node).crash();
				default -> ann.process().pause();
			}
		}
		pass(2500);
		ann.process().resume();
		pass(100);
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(held::ensureHeld)
			.withMessageContaining("lasted only 2 s, because this instance was new");
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void leaseThatWasRequestedBeforeTheAdmissionSaysWhyItWasShort(int nodes) {
		List<Lease> leases = new ArrayList<>();
		for (int millisEachWay = 100; millisEachWay < 1000; millisEachWay += 50) {
			this.cluster = cluster(nodes);
			Client ann = this.cluster.client(slow(millisEachWay));
			CompletableFuture<AcquireResult> first = ask(ann, "first", 9000);
			passUntil(first);
			ann.connections().forEach((connection) -> connection.cut(true));
			pass(2500);
			leases.add(((AcquireResult.Acquired) first.join()).lease());
		}
		assertThat(leases).filteredOn((lease) -> !lease.isHeld())
			.isNotEmpty()
			.allSatisfy((lease) -> assertThatExceptionOfType(LeaseLostException.class).isThrownBy(lease::ensureHeld)
				.withMessageContaining("lasted only 2 s, because this instance was new"));
	}

	@Test
	void roleThatIsAskedForAtOnceComesWithItsFullLease() {
		start();
		AcquireResult result = role(this.cluster.client());
		assertThat(((AcquireResult.Acquired) result).lease().remaining()).isGreaterThan(Duration.ofSeconds(20));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 100, 750, 1500 })
	void firstCallAfterTheIntroductionHasItsFullLeaseOnASlowStore(int millisEachWay) {
		Weather slow = slow(millisEachWay);
		this.cluster.client(slow);
		pass(20_000);
		Client ann = this.cluster.client(slow);
		CompletableFuture<Void> introduction = rollCall(ann).introduction();
		passUntil(introduction);
		CompletableFuture<AcquireResult> first = ask(ann, "first", 5000);
		passUntil(first);
		assertThat(((AcquireResult.Acquired) first.join()).lease().remaining()).isGreaterThan(Duration.ofSeconds(15));
	}

	@Test
	void newcomerIsAdmittedWithoutMessagesWithinOneHeartbeat() {
		List.of(start(), start()).forEach((client) -> client.connections().get(0).deafen());
		Client ann = this.cluster.client();
		pass(11_100);
		assertThat(rollCall(ann).isKnown()).isTrue();
	}

	@Test
	void idleInstanceMakesOneRoundTripInTenSeconds() {
		List<Client> clients = List.of(start(), start(), start());
		long before = roundTrips(clients.get(0));
		pass(600_000);
		assertThat(roundTrips(clients.get(0)) - before).isBetween(59L, 60L);
	}

	@Test
	void fiftyInstancesThatStartTogetherNeedFewRoundTripsEach() {
		Client first = this.cluster.client();
		for (int i = 0; i < 48; i++) {
			this.cluster.client();
		}
		start();
		assertThat(roundTrips(first)).isLessThan(15);
	}

	@ParameterizedTest
	@EnumSource(names = { "OLDER_VERSION", "SWITCHED_OFF" })
	void instanceWithoutTheRollCallCausesOneQuarantineAndADayWithoutEarlyEnds(Participation other) {
		Client ann = start();
		start();
		Client older = this.cluster.with(other).client();
		assertThat(millisUntilGrant(older)).isBetween(30_000L, 31_000L);
		older.process().kill();
		this.cluster.pass(Duration.ofHours(23));
		this.cluster.host(0).restart(false);
		pass(1000);
		assertThat(detail(ann)).contains("an instance without it has used the store within a day");
		assertThat(millisUntilGrant(ann)).isGreaterThan(28_000L);
		this.cluster.pass(Duration.ofMinutes(61));
		this.cluster.host(0).restart(false);
		assertThat(millisUntilGrant(ann)).isLessThan(3000L);
	}

	@Test
	void idleOlderInstanceThatBreaksTheFlagAgainEndsTheFlagging() {
		Client ann = start();
		Client older = this.cluster.with(Participation.OLDER_VERSION).client();
		for (boolean isQuarantined : List.of(true, true, false)) {
			assertThat(detail(older).contains("may have forgotten")).isEqualTo(isQuarantined);
			this.cluster.pass(Duration.ofHours(25));
		}
		assertThat(millisUntilGrant(ann)).isLessThan(100L);
	}

	/** All tokens have to be above the floor, which is 28 seconds ahead of the clocks. */
	@Test
	void instancesTakeTurnsAtABusyLockAfterAnEarlyEnd() {
		List<Client> clients = List.of(start(), start(), start(), start());
		this.cluster.host(0).restart(false);
		pass(2500);
		int[] grants = new int[clients.size()];
		for (int i = 0; i < grants.length; i++) {
			takeAgainAndAgain(clients.get(i), grants, i);
		}
		pass(4000);
		assertThat(IntStream.of(grants).min().orElseThrow()).isGreaterThan(IntStream.of(grants).sum() / 5);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private static void takeAgainAndAgain(Client client, int[] grants, int index) {
		ask(client, "busy", 5000).thenAccept((result) -> client.process().schedule(20_000_000, () -> {
			grants[index]++;
			((AcquireResult.Acquired) result).lease().release();
			takeAgainAndAgain(client, grants, index);
		}));
	}

	@Test
	void callAfterAnEarlyEndTakesTwoRoundTripsAndItsTokenStaysBelowTheNextFloor() {
		Client ann = start();
		start();
		this.cluster.host(0).restart(false);
		pass(2500);
		acquire(ann, "first").release();
		pass(10);
		long before = roundTrips(ann);
		Lease lease = acquire(ann, "second");
		assertThat(roundTrips(ann) - before).isEqualTo(2);
		assertThat(lease.fencingToken().value() - ann.process().clock().wallMicros()).isBetween(27_000_000L,
				28_000_000L);
		pass(32_000);
		assertThat(acquire(ann, "later").fencingToken().value()).isLessThan(ann.process().clock().wallMicros());
	}

	@Test
	void frozenMinorityDoesNotProlongTheIntroduction() {
		this.cluster = cluster(3);
		List.of(start(), start()).forEach((client) -> client.process().kill());
		this.cluster.host(0).stop();
		CompletableFuture<Void> introduction = rollCall(this.cluster.client()).introduction();
		pass(2100);
		assertThat(introduction).isDone();
	}

	@Test
	void updateFromVersion04CausesNoQuarantineAndGetsItsOwnFlagAfterADay() {
		Client former = this.cluster.with(Participation.VERSION_0_4).client();
		acquire(former, "before").release();
		assertThat(this.cluster.host(0).node().incarnation().protocolFlag()).isEqualTo(ProtocolFlag.LEGACY_SET);
		Client ann = this.cluster.with(Participation.TAKES_PART).client();
		assertThat(millisUntilGrant(ann)).isLessThan(100L);
		assertThat(rollCall(ann).isKnown()).isFalse();
		pass(31_000);
		assertThat(rollCall(ann).isKnown()).isTrue();
		start();
		assertThat(millisUntilGrant(former)).isLessThan(100L);
		former.process().kill();
		this.cluster.pass(Duration.ofHours(23));
		assertThat(this.cluster.host(0).node().incarnation().protocolFlag()).isEqualTo(ProtocolFlag.LEGACY_SET);
		this.cluster.pass(Duration.ofMinutes(62));
		this.cluster.host(0).restart(false);
		assertThat(millisUntilGrant(ann)).isLessThan(3000L);
	}

	@Test
	void rollbackWithinADayCostsNothing() {
		Client older = this.cluster.with(Participation.OLDER_VERSION).client();
		acquire(older, "before").release();
		this.cluster.with(Participation.TAKES_PART);
		start();
		older.process().kill();
		this.cluster.pass(Duration.ofHours(23));
		assertThat(millisUntilGrant(this.cluster.with(Participation.OLDER_VERSION).client())).isLessThan(100L);
	}

	private static Weather slow(int millisEachWay) {
		return new Weather() {

			@Override
			public long delayNanos() {
				return millisEachWay * 1_000_000L;
			}

			@Override
			public boolean loses(boolean request) {
				return false;
			}

		};
	}

	private static Cluster cluster(int nodes) {
		return new Cluster(new World(1), nodes).with(Participation.TAKES_PART);
	}

	private Client start() {
		Client client = this.cluster.client();
		pass(100);
		assertThat(rollCall(client).isKnown()).as("known after a few round trips").isTrue();
		return client;
	}

	private static RollCall rollCall(Client client) {
		return client.manager().engine().rollCall();
	}

	private static long roundTrips(Client client) {
		return client.manager().engine().monitor().nodes().get(0).answered();
	}

	private String detail(Client client) {
		CompletableFuture<QuorumHealth> health = new CompletableFuture<>();
		client.manager().engine().monitor().probe(health::complete);
		passUntil(health);
		return health.join().nodes().get(0).detail();
	}

	private AcquireResult role(Client client) {
		CompletableFuture<AcquireResult> result = new CompletableFuture<>();
		client.manager()
			.engine()
			.coordination()
			.acquireRole(LeaseRequest.of("role"), Duration.ZERO, 0, result::complete);
		passUntil(result);
		return result.join();
	}

	private long millisUntilGrant(Client client) {
		long since = this.cluster.world().now();
		CompletableFuture<AcquireResult> result = ask(client, "free", 60_000);
		passUntil(result);
		((AcquireResult.Acquired) result.join()).lease().release();
		return (this.cluster.world().now() - since) / 1_000_000;
	}

	private Lease acquire(Client client, String name) {
		CompletableFuture<AcquireResult> result = ask(client, name, 0);
		pass(50);
		return ((AcquireResult.Acquired) result.getNow(null)).lease();
	}

	private static CompletableFuture<AcquireResult> ask(Client client, String name, long waitMillis) {
		CompletableFuture<AcquireResult> result = new CompletableFuture<>();
		client.manager().engine().acquire(LeaseRequest.of(name), Duration.ofMillis(waitMillis), result::complete);
		return result;
	}

	private void passUntil(CompletableFuture<?> result) {
		for (int i = 0; i < 100_000 && !result.isDone(); i++) {
			pass(1);
		}
		assertThat(result).isDone();
	}

	private void pass(long millis) {
		this.cluster.pass(Duration.ofMillis(millis));
	}

	enum Absence {

		KILLED, PAUSED, CUT_OFF, CLOSED_WITH_A_LOCK

	}

}
