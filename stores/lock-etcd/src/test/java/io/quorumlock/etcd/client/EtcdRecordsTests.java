package io.quorumlock.etcd.client;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.etcd.EtcdLocks;
import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for what {@link EtcdRecords} offers beyond the contracts. */
@Installed("etcd")
class EtcdRecordsTests {

	@RegisterExtension
	final Clients clients = new Clients();

	private final EtcdServer server = EtcdServer.shared();

	private final EtcdSettings settings = this.clients.settings(this.server.uri());

	@Test
	void writeReturnsTheRefusedAndTheWantedRecordsWithTheTime() {
		EtcdRecords store = this.clients.open(this.settings);
		String marker = Clients.create(store, RecordStore.MARKER);
		String taken = Clients.create(store, "taken");
		Written written = store.write(List.of(new Write("taken", null, "mine"), new Write("free", null, "mine")),
				List.of("free", RecordStore.MARKER));
		assertThat(written.versions()).containsOnlyKeys("free");
		assertThat(written.after().records()).isEqualTo(Map.of("taken", new Stored(taken, "text"), "free",
				new Stored(written.versions().get("free"), "mine"), RecordStore.MARKER, new Stored(marker, "text")));
		assertThat(written.after().origin()).isEqualTo(store.read(Clients.ONLY_MARKER).origin()).isNotEmpty();
		assertThat(written.after().clock().name()).isEmpty();
	}

	@Test
	void pagesMissNoKeyWhereTheirRangeWasGuessedTooShort() {
		EtcdRecords store = this.clients.open(this.settings);
		List<String> keys = new ArrayList<>();
		for (String lock : List.of("na/", "nb/with/a/long/beginning/", "nc/😀", "nc/😁")) {
			for (int from = 1000; from < 1330; from += 110) {
				List<String> some = IntStream.range(from, from + 110).mapToObj((i) -> lock + i).toList();
				store.write(some.stream().map((key) -> new Write(key, null, "text")).toList(), List.of());
				keys.addAll(some);
			}
		}
		Clients.create(store, "other");
		for (int pass = 0; pass < 2; pass++) {
			RecordStore.Page page = store.list("n", "");
			List<String> found = new ArrayList<>(page.records().keySet());
			while (page.hasMore()) {
				page = store.list("n", found.get(found.size() - 1));
				found.addAll(page.records().keySet());
			}
			assertThat(found).isEqualTo(keys);
		}
	}

	@Test
	void writesAreMadeAlikeWithAndWithoutEarlierConflicts() {
		EtcdRecords store = this.clients.open(this.settings);
		Random random = new Random(Cases.seed());
		Map<String, Stored> expected = new HashMap<>();
		for (int round = 0; round < 60; round++) {
			List<Write> writes = new ArrayList<>();
			Set<String> made = new HashSet<>();
			for (int i = random.nextInt(4); i < 4; i++) {
				Stored present = expected.get("key" + i);
				boolean isStale = random.nextInt(5) == 0;
				String version = isStale ? "1" : (present != null) ? present.version() : null;
				writes
					.add(new Write("key" + i, version, (version != null && random.nextBoolean()) ? null : "t" + round));
				made.addAll(isStale ? Set.of() : Set.of("key" + i));
			}
			Written written = store.write(writes, Clients.ONLY_MARKER);
			assertThat(written.versions().keySet()).as("seed %d", Cases.seed()).isEqualTo(made);
			for (Write write : writes) {
				String key = write.key();
				if (made.contains(key)) {
					expected.compute(key, (ignored, former) -> (write.text() == null) ? null
							: new Stored(written.versions().get(key), write.text()));
				}
				else {
					assertThat(written.after().records().get(key)).isEqualTo(expected.get(key));
				}
			}
			assertThat(store.list("key", "").records()).as("seed %d", Cases.seed()).isEqualTo(expected);
		}
	}

	@Test
	void largestRequestWithAConflictIsAccepted() {
		EtcdRecords store = this.clients.open(this.settings.withPrefix(this.clients.prefix() + "ä".repeat(180) + "/"));
		String text = "t".repeat(RecordStore.MAX_WRITE_BYTES / store.maxKeys() - 1200);
		List<Write> writes = IntStream.range(1, store.maxKeys())
			.mapToObj((i) -> new Write("k".repeat(1197) + i, (i == 1) ? "1" : null, text))
			.toList();
		assertThat(store.write(writes, Clients.ONLY_MARKER).versions()).hasSize(writes.size() - 1);
	}

	@Test
	void prefixWithinAnotherPrefixHasItsOwnRecords() {
		EtcdRecords outer = this.clients.open(this.settings);
		EtcdRecords inner = this.clients.open(this.settings.withPrefix(this.clients.prefix() + "staging/"));
		Clients.create(inner, "session");
		assertThat(inner.list("s", "").records()).containsOnlyKeys("session");
		assertThat(outer.list("s", "").records()).isEmpty();
	}

	@Test
	void keyOfSomebodyElseIsNamedAndLeftAlone() {
		EtcdRecords store = this.clients.open(this.settings);
		String version = Clients.create(store, RecordStore.MARKER);
		try (QuorumLockManager manager = EtcdLocks.connect(PatientSettings.of("shop", "ann", 1), this.settings,
				RecordNodeSettings.defaults())) {
			assertThatExceptionOfType(QuorumUnavailableException.class)
				.isThrownBy(() -> manager.tryAcquire(LeaseRequest.of("job")))
				.withMessageContaining("the key '" + this.clients.prefix() + "~a'")
				.withMessageContaining("lock.etcd.prefix");
		}
		assertThat(store.read(List.of("d", RecordStore.MARKER)).records())
			.isEqualTo(Map.of(RecordStore.MARKER, new Stored(version, "text")));
	}

	@Test
	void markerThatWasCopiedHasAnotherOrigin() {
		EtcdRecords store = this.clients.open(this.settings);
		Clients.create(store, RecordStore.MARKER);
		String origin = store.read(Clients.ONLY_MARKER).origin();
		this.server.delete(this.clients.prefix());
		Clients.create(store, RecordStore.MARKER);
		assertThat(store.read(Clients.ONLY_MARKER).origin()).isNotEqualTo(origin);
	}

	@Test
	void watchOutlastsChangesOfTheMarkerAndEndsWithItsDeletion() {
		EtcdRecords store = this.clients.open(this.settings);
		List<String> texts = new CopyOnWriteArrayList<>();
		CompletableFuture<Void> ended = Clients.listen(store, texts::add);
		Clients.create(store, RecordStore.MARKER);
		store.publish("hello");
		this.server.delete(this.clients.prefix());
		Clients.awaitEnd(ended);
		assertThat(texts).containsExactly("hello");
	}

	@Test
	void compactionHarmsNeitherVersionsNorANewWatch() {
		EtcdRecords store = this.clients.open(this.settings);
		String version = Clients.create(store, "old");
		this.server.post("kv/compaction", "{\"revision\":" + Clients.create(store, "new") + "}");
		List<String> texts = new CopyOnWriteArrayList<>();
		CompletableFuture<Void> ended = Clients.listen(store, texts::add);
		assertThat(store.write(List.of(new Write("old", version, "changed")), List.of()).versions()).hasSize(1);
		store.publish("hello");
		Await.until("the message has arrived", () -> texts, (seen) -> seen.contains("hello"));
		assertThat(ended).isNotDone();
	}

	@Test
	@RealTime
	void watchOnAConnectionThatLosesEverythingEnds() {
		FaultProxy proxy = this.clients.closeLater(FaultProxy.start(this.server.port()));
		EtcdRecords store = this.clients.closeLater(new EtcdRecords(through(proxy).withTimeout(Duration.ofSeconds(1))));
		Await.until("the store is open", () -> Clients.succeeds(store::open));
		CompletableFuture<Void> ended = Clients.listen(store, new ArrayList<String>()::add);
		proxy.forget();
		this.clients.open(this.settings).publish("missed");
		Clients.awaitEnd(ended);
	}

	@Test
	@RealTime
	void slowServerFailsNoRequest() {
		FaultProxy proxy = this.clients.closeLater(FaultProxy.start(this.server.port()));
		EtcdRecords store = this.clients.open(through(proxy));
		proxy.delay(Duration.ofSeconds(1));
		assertThat(Clients.create(store, "slow")).isNotEmpty();
	}

	@Test
	@RealTime
	void silentServerFailsAfterTheTimeout() {
		FaultProxy proxy = this.clients.closeLater(FaultProxy.start(this.server.port()));
		proxy.halfOpen();
		Clients.assertProblem(() -> this.clients.open(through(proxy).withTimeout(Duration.ofMillis(200))), Kind.SILENT,
				"did not answer within 200 ms");
	}

	@Test
	void closingEndsTheWatchAndAllThreads() {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		EtcdRecords store = this.clients.open(this.settings);
		CompletableFuture<Void> ended = Clients.listen(store, new ArrayList<String>()::add);
		List<Thread> started = Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> !before.contains(thread) && thread.getName().matches("(lock-etcd|HttpClient).*"))
			.toList();
		store.close();
		Clients.awaitEnd(ended);
		assertThat(started).hasSizeGreaterThan(1);
		Await.until("the threads have ended", () -> started.stream().noneMatch(Thread::isAlive));
		Clients.assertProblem(store::open, Kind.UNREACHABLE, "closed");
	}

	private EtcdSettings through(FaultProxy proxy) {
		return this.clients.settings(URI.create("http://127.0.0.1:" + proxy.port()));
	}

}
