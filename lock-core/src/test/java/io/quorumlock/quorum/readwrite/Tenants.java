package io.quorumlock.quorum.readwrite;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.World;

import static org.assertj.core.api.Assertions.assertThat;

/** A cluster in virtual time whose clients read and write one tenant. */
final class Tenants {

	static final LeaseRequest PLAIN = LeaseRequest.of("tenant", "7");

	static final LeaseRequest READ = PLAIN.withAccess(LockAccess.SHARED);

	static final LeaseRequest WRITE = PLAIN.withAccess(LockAccess.EXCLUSIVE);

	static final Duration MOMENT = Duration.ofMillis(30);

	static final Duration LONG = Duration.ofMinutes(5);

	final Cluster cluster = new Cluster(new World(1), 3);

	/** Makes a call that waits for long, and lets a moment pass. */
	Call ask(Client client, LeaseRequest request) {
		return ask(client, request, LONG);
	}

	Call ask(Client client, LeaseRequest request, Duration wait) {
		Call call = new Call(client, request, wait);
		this.cluster.pass(MOMENT);
		return call;
	}

	List<Call> askMany(Client client, LeaseRequest request, int callers) {
		List<Call> calls = Stream.generate(() -> new Call(client, request, LONG)).limit(callers).toList();
		this.cluster.pass(MOMENT);
		return calls;
	}

	Lease hold(Client client, LeaseRequest request) {
		return ask(client, request).lease();
	}

	void release(Lease lease) {
		lease.release();
		this.cluster.pass(MOMENT);
	}

	/** Checks that no node has a holder, and that the clients keep nothing. */
	void assertNothingIsLeft(Client... clients) {
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(this.cluster.hosts()).allSatisfy((host) -> assertThat(host.node().owned()).isEmpty());
		assertThat(clients).allSatisfy((client) -> assertThat(EngineAccess.queued(client.manager().engine())).isZero());
	}

	static AcquireResult.Contended refusal(Call call) {
		assertThat(call.result()).isInstanceOf(AcquireResult.Contended.class);
		return (AcquireResult.Contended) call.result();
	}

}
