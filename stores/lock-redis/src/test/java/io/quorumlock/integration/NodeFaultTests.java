package io.quorumlock.integration;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What operators do to nodes while locks are held and taken.
 */
class NodeFaultTests {

	private static final LeaseRequest HELD = LeaseRequest.of("held");

	private static final LeaseRequest OTHER = LeaseRequest.of("other");

	private final RedisQuorum quorum = RedisQuorum.shared(3);

	private final Instance instance = Instance.start("one", this.quorum);

	private final Lease held = this.instance.acquire(HELD);

	@AfterEach
	void stop() {
		this.instance.close();
		this.quorum.close();
	}

	@Test
	void forgottenScriptIsLoadedAgain() {
		for (int i = 0; i < 5; i++) {
			this.instance.awaitAllAnswers();
			this.quorum.servers().forEach((server) -> server.execute("SCRIPT FLUSH"));
			assertThat(this.instance.isGranted(OTHER)).isTrue();
		}
		assertStillHeld();
	}

	@Test
	void forgottenScriptOnOneNodeCostsNothingUnderLoad() {
		Threads.run(4, (thread) -> {
			LeaseRequest request = LeaseRequest.of("other", "key-" + thread);
			for (int i = 0; i < 50; i++) {
				if (thread == 0) {
					this.quorum.server(1).execute("SCRIPT FLUSH");
				}
				assertThat(this.instance.isGranted(request)).isTrue();
			}
		});
		assertStillHeld();
	}

	@Test
	void cutConnectionIsReplaced() {
		for (int i = 0; i < 3; i++) {
			cutConnections(this.quorum.server(1));
			assertThat(this.instance.isGranted(OTHER)).isTrue();
			this.instance.awaitConnected();
		}
		assertStillHeld();
	}

	@Test
	void leasesOutliveTheCutOfAllConnectionsAtOnce() {
		this.quorum.servers().forEach(NodeFaultTests::cutConnections);
		this.instance.awaitConnected();
		assertStillHeld();
	}

	@Test
	@RealTime
	void leasesAreRenewedAfterTheCutOfAllConnections() {
		Renewals.assertLeaseOutlives(3, (servers, holder) -> servers.servers().forEach(NodeFaultTests::cutConnections));
	}

	@Test
	void emptyNodeIsGivenTheGrantsAgain() {
		assertThat(this.instance.isGranted(OTHER)).isTrue();
		this.quorum.server(0).restart();
		try (Keyspace keyspace = Keyspace.of(this.quorum.server(0))) {
			Await.until("the node has the grant again", () -> keyspace.owner("held") != null);
			this.instance.awaitAllAnswers();
			assertThat(keyspace.owner("other")).isNull();
		}
		assertStillHeld();
	}

	@Test
	@RealTime
	void leasesAreRenewedOnANodeThatWasGivenThemAgain() {
		Renewals.assertLeaseOutlives(3, (servers, holder) -> {
			servers.server(0).restart();
			holder.awaitAllAnswers();
			servers.server(2).kill();
		});
	}

	private void assertStillHeld() {
		assertThat(this.held.isHeld()).isTrue();
		try (Instance rival = Instance.start("rival", this.quorum)) {
			assertThat(rival.tryAcquire(HELD)).isEmpty();
			this.held.close();
			rival.acquire(HELD).close();
		}
	}

	/** A connection that also listens to channels does not count as a normal one. */
	private static void cutConnections(RedisServer server) {
		server.execute("CLIENT KILL TYPE normal");
		server.execute("CLIENT KILL TYPE pubsub");
	}

}
