package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.SimulatedHost;
import io.quorumlock.simulation.World;
import io.quorumlock.status.HolderOrWaiter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Several keys are one lease: all of them, or none.
 */
class ManyKeysTests {

	private static final Duration ROUND_TRIP = Duration.ofMillis(1);

	private final Cluster cluster = new Cluster(new World(1), 3);

	@Test
	void allAreTakenInOneRoundTripUnderOneToken() {
		Call both = new Call(this.cluster.client(), accounts("a", "b"));
		this.cluster.pass(ROUND_TRIP);
		assertThat(both.lease().isHeld()).isTrue();
		for (String key : List.of("a", "b")) {
			assertThat(new Call(this.cluster.client(), accounts(key)).after(this.cluster, ROUND_TRIP))
				.isInstanceOfSatisfying(AcquireResult.Contended.class, (contended) -> assertThat(contended.holder())
					.isEqualTo(new HolderOrWaiter("client-1", both.lease().fencingToken().value())));
		}
	}

	@Test
	void noneIsKeptIfOneIsTaken() {
		new Call(this.cluster.client(), accounts("b"));
		this.cluster.pass(ROUND_TRIP);
		Call all = new Call(this.cluster.client(), accounts("a", "b", "c"));
		assertThat(all.after(this.cluster, ROUND_TRIP)).isInstanceOf(AcquireResult.Contended.class);
		this.cluster.pass(ROUND_TRIP);
		assertThat(locked(this.cluster.host(0))).containsExactly("test/accounts/b");
	}

	@Test
	void releaseFreesAll() {
		Call both = new Call(this.cluster.client(), accounts("a", "b"));
		this.cluster.pass(ROUND_TRIP);
		both.lease().release();
		this.cluster.pass(ROUND_TRIP);
		this.cluster.hosts().forEach((host) -> assertThat(locked(host)).isEmpty());
	}

	@Test
	void tokenLiesAboveTheFencesOfAll() {
		Call before = new Call(this.cluster.client(), accounts("b"));
		this.cluster.pass(ROUND_TRIP);
		before.lease().release();
		Call both = new Call(this.cluster.client(), accounts("a", "b"), Duration.ofSeconds(1));
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(both.lease().fencingToken()).isGreaterThan(before.lease().fencingToken());
	}

	@Test
	void oppositeOrdersDoNotBlockEachOther() {
		Call one = new Call(this.cluster.client(), accounts("a", "b"), Duration.ofSeconds(5));
		Call other = new Call(this.cluster.client(), accounts("b", "a"), Duration.ofSeconds(5));
		this.cluster.pass(Duration.ofSeconds(2));
		assertThat(List.of(one, other)).filteredOn((call) -> call.result() != null).hasSize(1);
		Call first = (one.result() != null) ? one : other;
		first.lease().release();
		this.cluster.pass(Duration.ofSeconds(3));
		assertThat(((first == one) ? other : one).lease().isHeld()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void severalKeysAreAcquiredEvenIfOthersUseThemOneByOne(boolean sameInstance) {
		Cluster.Client other = this.cluster.client();
		for (String key : List.of("a", "b")) {
			useAgainAndAgain(other, accounts(key));
			useAgainAndAgain(this.cluster.client(), accounts(key));
		}
		Cluster.Client client = sameInstance ? other : this.cluster.client();
		for (int i = 0; i < 20; i++) {
			Call both = new Call(client, accounts("a", "b"), Duration.ofSeconds(5));
			this.cluster.pass(Duration.ofMillis(500));
			assertThat(both.lease().isHeld()).isTrue();
			both.lease().release();
		}
	}

	private static void useAgainAndAgain(Cluster.Client client, LeaseRequest request) {
		client.manager().engine().acquire(request, Duration.ofSeconds(30), (result) -> {
			Lease lease = ((AcquireResult.Acquired) result).lease();
			client.process().schedule(Duration.ofMillis(10).toNanos(), () -> {
				lease.release();
				useAgainAndAgain(client, request);
			});
		});
	}

	@Test
	void keyThatNobodyUsesButIsRetainedIsGivenUp() {
		Call before = new Call(this.cluster.client(), accounts("a").withRetain(Duration.ofMinutes(10)));
		this.cluster.pass(ROUND_TRIP);
		before.lease().release();
		Call both = new Call(this.cluster.client(), accounts("a", "b"), Duration.ofSeconds(5));
		this.cluster.pass(Duration.ofMillis(100));
		assertThat(both.lease().isHeld()).isTrue();
	}

	@Test
	void keysOfAFailedReservationAreFree() {
		Call before = new Call(this.cluster.client(), accounts("b"));
		this.cluster.pass(ROUND_TRIP);
		Call both = new Call(this.cluster.client(), accounts("a", "b"), Duration.ofSeconds(1));
		this.cluster.pass(Duration.ofMillis(500));
		assertThat(new Call(this.cluster.client(), accounts("a")).after(this.cluster, Duration.ofMillis(10)))
			.isInstanceOf(AcquireResult.Contended.class);
		this.cluster.pass(Duration.ofMillis(600));
		assertThat(both.result()).isInstanceOf(AcquireResult.Contended.class);
		assertThat(before.lease().isHeld()).isTrue();
		assertThat(locked(this.cluster.host(0))).containsExactly("test/accounts/b");
	}

	@Test
	void nodeThatForgotIsGivenAllAgain() {
		Call both = new Call(this.cluster.client(), accounts("a", "b"));
		this.cluster.pass(ROUND_TRIP);
		this.cluster.host(0).node().wipe();
		this.cluster.pass(Duration.ofMinutes(2));
		assertThat(both.lease().isHeld()).isTrue();
		assertThat(locked(this.cluster.host(0))).containsExactlyInAnyOrder("test/accounts/a", "test/accounts/b");
	}

	private static List<String> locked(SimulatedHost host) {
		return host.node().occupied().stream().filter((name) -> name.startsWith("test/")).toList();
	}

	private static LeaseRequest accounts(String... keys) {
		return LeaseRequest.of(LockName.of("accounts", List.of(keys)));
	}

}
