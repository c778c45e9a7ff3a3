package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.SimulatedHost;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * A lock that is released early stays taken until its shortest hold is over.
 */
class MinHoldTests {

	private static final Duration ROUND_TRIP = Duration.ofMillis(1);

	private static final LeaseRequest REPORT = LeaseRequest.of("report")
		.withLeaseTime(Duration.ofSeconds(10))
		.withMinHold(Duration.ofMinutes(1));

	private final Cluster cluster = new Cluster(new World(1), 3);

	@Test
	void releasedLockStaysTakenAndIsFreeThen() {
		Call call = new Call(this.cluster.client(), REPORT);
		this.cluster.pass(ROUND_TRIP);
		call.lease().release();
		assertThat(call.lease().isHeld()).isFalse();
		this.cluster.pass(Duration.ofSeconds(59));
		assertThat(tryAgain()).isInstanceOf(AcquireResult.Contended.class);
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(tryAgain()).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void exceptionNamesTheMinHoldInsteadOfAnotherCaller() {
		Call call = new Call(this.cluster.client(), REPORT);
		this.cluster.pass(ROUND_TRIP);
		call.lease().release();
		CompletionStage<?> refused = call.client().manager().acquireAsync(REPORT.withWaitTime(Duration.ZERO));
		this.cluster.pass(Duration.ofSeconds(1));
		assertThatException().isThrownBy(() -> refused.toCompletableFuture().getNow(null))
			.withMessageContaining("an earlier call began less than its minHold of 60000 ms ago")
			.withMessageNotContaining("another caller");
	}

	@Test
	void nodesThatForgetWhileTheLockIsKeptAreGivenItAgain() {
		Call call = new Call(this.cluster.client(), REPORT.withMinHold(Duration.ofMinutes(10)));
		this.cluster.pass(ROUND_TRIP);
		call.lease().release();
		for (SimulatedHost host : this.cluster.hosts()) {
			host.node().wipe();
			this.cluster.pass(Duration.ofMinutes(2));
			assertThat(host.node().occupied()).contains("test/report");
		}
		assertThat(tryAgain()).isInstanceOf(AcquireResult.Contended.class);
		this.cluster.pass(Duration.ofMinutes(4));
		assertThat(tryAgain()).isInstanceOf(AcquireResult.Acquired.class);
	}

	@Test
	void lockThatIsHeldForLongerIsFreeAtOnce() {
		Call call = new Call(this.cluster.client(), REPORT);
		this.cluster.pass(Duration.ofSeconds(61));
		call.lease().release();
		this.cluster.pass(ROUND_TRIP);
		assertThat(tryAgain()).isInstanceOf(AcquireResult.Acquired.class);
	}

	/** Or an hourly job would run once more on each instance of a rolling update. */
	@Test
	void instanceThatStopsLeavesEachLockTakenUntilItsShortestHoldIsOver() {
		Client client = this.cluster.client();
		Call report = new Call(client, REPORT);
		Call other = new Call(client, LeaseRequest.of("other").withLeaseTime(Duration.ofSeconds(10)));
		Call mail = new Call(client,
				LeaseRequest.of("mail").withLeaseTime(Duration.ofSeconds(10)).withMinHold(Duration.ofSeconds(30)));
		this.cluster.pass(Duration.ofSeconds(5));
		report.lease().release();
		mail.lease().release();
		other.lease().release();
		boolean[] closed = { false };
		client.manager().engine().close(Duration.ZERO).thenRun(() -> closed[0] = true);
		this.cluster.pass(ROUND_TRIP.multipliedBy(3));
		assertThat(closed[0]).isTrue();
		assertThat(EngineAccess.watched(client.manager().engine())).isZero();
		client.process().kill();
		this.cluster.pass(Duration.ofSeconds(24));
		assertThat(this.cluster.host(0).node().occupied()).contains("test/report", "test/mail")
			.doesNotContain("test/other");
		this.cluster.pass(Duration.ofSeconds(2));
		assertThat(new Call(this.cluster.client(), LeaseRequest.of("mail")).after(this.cluster, ROUND_TRIP))
			.isInstanceOf(AcquireResult.Acquired.class);
		this.cluster.pass(Duration.ofSeconds(28));
		assertThat(tryAgain()).isInstanceOf(AcquireResult.Contended.class);
		this.cluster.pass(Duration.ofSeconds(2));
		assertThat(tryAgain()).isInstanceOf(AcquireResult.Acquired.class);
	}

	@ParameterizedTest
	@CsvSource({ "false, 3", "true, 10" })
	void instanceThatStopsLeavesALockTakenNoLongerThanItsHoldersNeed(boolean holdsAnother, int seconds) {
		Client client = this.cluster.client();
		Call report = new Call(client, REPORT.withMinHold(Duration.ofSeconds(3)));
		Call other = new Call(client, LeaseRequest.of("other").withLeaseTime(Duration.ofSeconds(10)));
		this.cluster.pass(ROUND_TRIP);
		report.lease().release();
		if (!holdsAnother) {
			other.lease().release();
		}
		client.manager().engine().close(Duration.ZERO);
		this.cluster.pass(ROUND_TRIP.multipliedBy(3));
		client.process().kill();
		this.cluster.pass(Duration.ofSeconds(seconds).minusMillis(10));
		assertThat(tryAgain()).isInstanceOf(AcquireResult.Contended.class);
		this.cluster.pass(Duration.ofMillis(200));
		assertThat(tryAgain()).isInstanceOf(AcquireResult.Acquired.class);
	}

	private AcquireResult tryAgain() {
		Call call = new Call(this.cluster.client(), REPORT);
		return call.after(this.cluster, ROUND_TRIP);
	}

}
