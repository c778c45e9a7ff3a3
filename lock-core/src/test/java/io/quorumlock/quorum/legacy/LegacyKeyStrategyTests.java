package io.quorumlock.quorum.legacy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.AcquisitionRegistry;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedHost;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for requests that need any one of several further keys, beside callers that need
 * all of those keys.
 */
class LegacyKeyStrategyTests {

	private static final Duration ROUND_TRIP = Duration.ofMillis(1);

	private static final Duration MOMENT = Duration.ofMillis(50);

	private static final Duration LONG = Duration.ofSeconds(20);

	private final Cluster cluster = new Cluster(new World(1), 3);

	@Test
	void freeLockTakesOneRoundTrip() {
		Call call = new Call(this.cluster.client(), request("A"), List.of("y", "x"), Duration.ZERO);
		this.cluster.pass(ROUND_TRIP);
		assertThat(call.lease().lock().keys()).containsExactly("A", "y");
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 20 })
	void takenKeyIsReplacedWithAFreeOne(int waitSeconds) {
		allOf("x", "y");
		Call call = oneOf("A", Duration.ofSeconds(waitSeconds), "x", "y", "z");
		assertThat(call.lease().lock().keys()).containsExactly("A", "z");
	}

	@Test
	void sameLockIsRefusedAlthoughAKeyIsFree() {
		oneOf("A", Duration.ZERO, "x", "y");
		assertThat(oneOf("A", Duration.ZERO, "y", "x").result()).isInstanceOf(AcquireResult.Contended.class);
		assertThat(locked()).containsExactlyInAnyOrder("test/files/A", "test/files/x");
	}

	@Test
	void callerThatNeedsAllKeysIsExcludedAndGetsAHigherToken() {
		Lease lease = oneOf("A", Duration.ZERO, "x", "y").lease();
		assertThat(allOf("x", "y").result()).isInstanceOf(AcquireResult.Contended.class);
		lease.release();
		this.cluster.pass(MOMENT);
		assertThat(allOf("x", "y").lease().fencingToken()).isGreaterThan(lease.fencingToken());
	}

	@Test
	void callIsRefusedIfAllKeysAreTakenAndTheLogExplainsItOnce() {
		allOf("x", "y");
		Client client = this.cluster.client();
		try (RecordedLog log = new RecordedLog(AcquisitionRegistry.class.getName())) {
			for (String lock : List.of("A", "B")) {
				assertThat(
						new Call(client, request(lock), List.of("x", "y"), Duration.ZERO).after(this.cluster, MOMENT))
					.isInstanceOf(AcquireResult.Contended.class);
			}
			assertThat(log.lines()).singleElement().asString().contains("WARN", "lock.former-array-keys");
		}
	}

	@Test
	void waiterIsNotHeldUpByWhoeverTookItsKeyMeanwhile() {
		Lease holder = oneOf("A", Duration.ZERO, "x").lease();
		Call waiter = oneOf("A", LONG, "x", "y");
		allOf("y");
		assertThat(waiter.result()).isNull();
		holder.release();
		this.cluster.pass(MOMENT);
		assertThat(waiter.lease().lock().keys()).containsExactly("A", "x");
	}

	@ParameterizedTest
	@ValueSource(strings = { "x", "y" })
	void waiterGetsWhicheverKeyIsReleased(String released) {
		Lease holder = allOf(released).lease();
		allOf(released.equals("x") ? "y" : "x");
		Call waiter = oneOf("A", LONG, "x", "y");
		this.cluster.pass(Duration.ofSeconds(3));
		assertThat(waiter.result()).isNull();
		holder.release();
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(waiter.lease().lock().keys()).containsExactly("A", released);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void nothingIsLeftOfAWaitThatEnds(boolean cancelled) {
		allOf("x", "y");
		Call waiter = oneOf("A", Duration.ofMillis(2500), "x", "y");
		if (cancelled) {
			waiter.cancel();
		}
		else {
			assertThat(waiter.after(this.cluster, Duration.ofMillis(2500))).isInstanceOf(AcquireResult.Contended.class);
		}
		this.cluster.pass(Duration.ofSeconds(2));
		assertThat(locked()).containsExactlyInAnyOrder("test/files/x", "test/files/y");
	}

	@Test
	void storeThatStopsDuringTheSurveyIsReportedAsUnavailable() {
		allOf("x");
		Call call = new Call(this.cluster.client(), request("A"), List.of("x", "y"), Duration.ofSeconds(1));
		this.cluster.pass(ROUND_TRIP);
		this.cluster.hosts().forEach(SimulatedHost::stop);
		assertThat(call.after(this.cluster, Duration.ofMillis(1100))).isInstanceOf(AcquireResult.Unavailable.class);
	}

	@Test
	void leaseWithoutAFurtherKeyIsNotHandedToACallerThatNeedsOne() {
		Client client = this.cluster.client();
		// A lease that is to be retained reserves tokens, so that it can be handed on
		Call plain = new Call(client, request("A").withRetain(LONG));
		Call choosing = new Call(client, request("A"), List.of("x"), LONG);
		Call next = new Call(client, request("A"), List.of("x"), LONG);
		this.cluster.pass(MOMENT);
		plain.lease().release();
		this.cluster.pass(MOMENT);
		assertThat(choosing.lease().lock().keys()).containsExactly("A", "x");
		choosing.lease().release();
		assertThat(next.lease().lock().keys()).containsExactly("A", "x");
	}

	@Test
	void permitsCountTogetherWithThoseOfCallersThatNeedAllKeys() {
		new Call(this.cluster.client(), request("x", "y").withPermits(2));
		this.cluster.pass(MOMENT);
		List<AcquireResult> results = Stream
			.generate(
					() -> new Call(this.cluster.client(), request("A").withPermits(2), List.of("x", "y"), Duration.ZERO)
						.after(this.cluster, MOMENT))
			.limit(2)
			.toList();
		assertThat(results).hasExactlyElementsOfTypes(AcquireResult.Acquired.class, AcquireResult.Contended.class);
	}

	@Test
	void illegalRequestFailsInTheCaller() {
		Client client = this.cluster.client();
		assertThatIllegalArgumentException().isThrownBy(() -> new Call(client, request("A"), List.of("x", " "), LONG));
		assertThatIllegalArgumentException().isThrownBy(() -> new Call(client, request("A", "B"), List.of("x"), LONG));
	}

	@Test
	void unrelatedCallsThatComeAtTheSameMomentAllSucceed() {
		Random random = new Random(1);
		List<Client> clients = Stream.generate(this.cluster::client).limit(4).toList();
		List<Call> calls = IntStream.range(0, 150)
			.mapToObj((i) -> new Call(clients.get(i % 4), request("A" + i),
					random.ints(32, 0, 256).distinct().mapToObj(Integer::toString).toList(), Duration.ZERO))
			.toList();
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(calls).allMatch((call) -> call.lease().isHeld());
	}

	@Test
	void bothKindsOfCallersTakeTurnsWithRisingTokens() {
		List<Lease> leases = new ArrayList<>();
		for (int i = 0; i < 2; i++) {
			useAgainAndAgain(this.cluster.client(), request("x", "y", "z"), List.of(), leases);
			useAgainAndAgain(this.cluster.client(), request("A"), List.of("x", "y", "z"), leases);
		}
		this.cluster.pass(Duration.ofSeconds(5));
		assertThat(leases).extracting(Lease::fencingToken).isSorted().doesNotHaveDuplicates();
		assertThat(leases).filteredOn((lease) -> lease.lock().keys().size() == 2).hasSizeGreaterThan(50);
		assertThat(leases).filteredOn((lease) -> lease.lock().keys().size() == 3).hasSizeGreaterThan(50);
	}

	private static void useAgainAndAgain(Client client, LeaseRequest request, List<String> oneOf, List<Lease> leases) {
		client.manager().engine().acquire(request, Call.strategy(request, oneOf), LONG, (result) -> {
			Lease lease = ((AcquireResult.Acquired) result).lease();
			// An overlap repeats an entry, which the test then finds
			leases.addAll(leases.stream().filter(Lease::isHeld).limit(1).toList());
			leases.add(lease);
			client.process().schedule(Duration.ofMillis(10).toNanos(), () -> {
				lease.release();
				useAgainAndAgain(client, request, oneOf, leases);
			});
		});
	}

	private Call oneOf(String lock, Duration wait, String... keys) {
		Call call = new Call(this.cluster.client(), request(lock), List.of(keys), wait);
		this.cluster.pass(MOMENT);
		return call;
	}

	private Call allOf(String... keys) {
		Call call = new Call(this.cluster.client(), request(keys));
		this.cluster.pass(MOMENT);
		return call;
	}

	private List<String> locked() {
		return this.cluster.host(0).node().occupied().stream().filter((name) -> name.startsWith("test/")).toList();
	}

	private static LeaseRequest request(String... keys) {
		return LeaseRequest.of(LockName.of("files", List.of(keys)));
	}

}
