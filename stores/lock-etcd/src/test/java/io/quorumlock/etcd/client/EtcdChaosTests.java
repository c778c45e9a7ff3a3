package io.quorumlock.etcd.client;

import java.net.URI;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.etcd.EtcdLocks;
import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Reading;
import io.quorumlock.records.testing.SharedNumber;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.EtcdMembers;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests with a cluster of three members. The timeout of the clients is never reached, so
 * they have to leave a frozen member by themselves.
 */
@Installed("etcd")
@RealTime
class EtcdChaosTests {

	private static EtcdMembers cluster;

	@RegisterExtension
	final Clients clients = new Clients();

	@BeforeAll
	static void startCluster() {
		cluster = EtcdMembers.start();
	}

	@AfterAll
	static void stopCluster() {
		cluster.close();
	}

	@Test
	void noUpdateAndNoLockIsLostWhileMembersFail() throws InterruptedException {
		Iterator<EtcdServer> members = cluster.members().iterator();
		try (SharedNumber number = new SharedNumber((settings) -> using(members.next(),
				(etcd) -> EtcdLocks.connect(settings, etcd, RecordNodeSettings.defaults())))) {
			number.awaitProgress();
			// Each member is in use by one instance at first
			for (Fault fault : Fault.values()) {
				fault.during(cluster.leader(), number::awaitProgress);
				fault.during(follower(), number::awaitProgress);
			}
			number.verify();
		}
	}

	@ParameterizedTest
	@CsvSource({ "FREEZE, false", "FREEZE, true", "CUT_OFF, false" })
	void clientLeavesTheMemberInUseAndItsWatchEnds(Fault fault, boolean isLeader) {
		EtcdServer member = isLeader ? cluster.leader() : follower();
		EtcdRecords store = using(member, this.clients::open);
		String version = Clients.create(store, RecordStore.MARKER);
		CompletableFuture<Void> ended = Clients.listen(store, new ArrayList<String>()::add);
		fault.during(member, () -> {
			assertThat(Clients.succeeds(() -> store.read(Clients.ONLY_MARKER))).isFalse();
			Await.until("the store is open again", () -> Clients.succeeds(store::open));
			Clients.awaitEnd(ended);
			Reading reading = store.read(Clients.ONLY_MARKER);
			assertThat(reading.records().get(RecordStore.MARKER).version()).isEqualTo(version);
			assertThat(reading.origin()).isNotEmpty();
		});
	}

	@Test
	void writeThatWasForwardedToAFrozenLeaderDoesNotWaitForEtcdsOwnTimeout() {
		EtcdRecords store = using(follower(), this.clients::open);
		Fault.FREEZE.during(cluster.leader(), () -> {
			// On a slow machine, the election may be over before the write is sent
			Throwable failure = catchThrowable(() -> Clients.create(store, "key"));
			assertThat(String.valueOf(failure)).doesNotContain("could not complete the request in time");
		});
	}

	@Test
	void requestInPartsReachesAllMembersThroughAFollower() {
		EtcdSettings settings = this.clients.settings(follower().uri());
		AtomicInteger attempts = new AtomicInteger();
		// On a slow machine, an election may fail a request, so each attempt has new keys
		Await.until("the records are written", () -> Clients.succeeds(() -> {
			String prefix = this.clients.prefix() + attempts.incrementAndGet() + "/";
			EtcdRecords store = this.clients.open(settings.withPrefix(prefix));
			TransactionLimitsTests.assertLargestWriteWithConflicts(store);
			List<String> keys = Stream
				.concat(IntStream.range(0, 575).mapToObj((i) -> "key" + i), Stream.of(RecordStore.MARKER))
				.toList();
			Reading expected = store.read(keys);
			for (URI member : cluster.uris()) {
				EtcdRecords other = this.clients.open(this.clients.settings(member).withPrefix(prefix));
				assertThat(other.read(keys).records()).isEqualTo(expected.records());
			}
		}));
	}

	@Test
	void memberWithoutAMajorityAnswersNoReadAndEndsItsWatch() {
		EtcdServer alone = follower();
		EtcdRecords store = this.clients.open(this.clients.settings(alone.uri()));
		CompletableFuture<Void> ended = Clients.listen(store, new ArrayList<String>()::add);
		List<EtcdServer> others = cluster.members().stream().filter((member) -> member != alone).toList();
		others.forEach(EtcdServer::pause);
		try {
			Clients.awaitEnd(ended);
			Clients.assertProblem(store::open, Kind.UNREACHABLE, "etcd has no leader");
		}
		finally {
			others.forEach(EtcdServer::resume);
		}
	}

	private static EtcdServer follower() {
		EtcdServer leader = cluster.leader();
		return cluster.members().stream().filter((member) -> member != leader).findFirst().orElseThrow();
	}

	/** Connects a client that knows all members, but can at first reach only one. */
	private <T> T using(EtcdServer member, Function<EtcdSettings, T> connector) {
		List<FaultProxy> proxies = new ArrayList<>();
		for (EtcdServer each : cluster.members()) {
			FaultProxy proxy = this.clients.closeLater(FaultProxy.start(each.port()));
			proxies.add(proxy);
			if (each != member) {
				proxy.refuse();
			}
		}
		T client = connector.apply(this.clients.settings(
				proxies.stream().map((each) -> URI.create("http://127.0.0.1:" + each.port())).toArray(URI[]::new)));
		proxies.forEach(FaultProxy::heal);
		return client;
	}

	enum Fault {

		FREEZE, KILL, CUT_OFF;

		void during(EtcdServer member, Runnable check) {
			switch (this) {
				case FREEZE -> member.pause();
				case KILL -> member.kill();
				case CUT_OFF -> cluster.cutOff(member);
			}
			try {
				check.run();
			}
			finally {
				switch (this) {
					case FREEZE -> member.resume();
					case KILL -> member.restart();
					case CUT_OFF -> cluster.reconnect();
				}
			}
		}

	}

}
