package io.quorumlock.records.testing;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordLockManagerFactory;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What a {@link RecordStore} promises, and that lock managers work on it. */
public abstract class RecordStoreContract {

	private static final String MARKER = RecordStore.MARKER;

	private RecordStore store;

	/** Returns a new client of the records, which has not been opened. */
	protected abstract RecordStore connect();

	@BeforeEach
	void openStore() {
		this.store = connect();
		this.store.open();
		ForwardingStore.empty(this.store);
	}

	@AfterEach
	void closeStore() {
		this.store.close();
	}

	@Test
	void recordIsCreatedOnlyIfItDoesNotExist() {
		String version = write("nx", null, "first");
		assertThat(write("nx", null, "second")).isNull();
		assertThat(read("nx")).isEqualTo(new Stored(version, "first"));
	}

	@Test
	void eachWriteGivesANewVersion() {
		String first = write("nx", null, "same");
		String second = write("nx", first, "same");
		assertThat(second).isNotNull().isNotEqualTo(first);
		assertThat(write("nx", first, "late")).isNull();
		assertThat(write("nx", first, null)).isNull();
		assertThat(write("nx", second, null)).isEmpty();
		assertThat(write("nx", null, "same")).isNotNull().isNotIn(first, second);
	}

	@Test
	void deletedRecordIsNotRevived() {
		String version = write("sx", null, "alive");
		write("sx", version, null);
		assertThat(write("sx", version, "renewed")).isNull();
		assertThat(read("sx")).isNull();
	}

	@Test
	void eachWriteOfARequestSucceedsOrFailsAlone() {
		write(MARKER, null, "mark");
		String kept = write("nkept", null, "old");
		String taken = write("ntaken", null, "theirs");
		Written written = this.store.write(List.of(new Write("ntaken", null, "ours"), new Write("nkept", kept, "new"),
				new Write("nmissing", kept, "x"), new Write("nnew", null, "y")), List.of("nabsent", MARKER));
		assertThat(written.versions()).containsOnlyKeys("nkept", "nnew");
		assertThat(read("nkept")).isEqualTo(new Stored(written.versions().get("nkept"), "new"));
		if (written.after() != null) {
			assertThat(written.after().records()).containsEntry("ntaken", new Stored(taken, "theirs"))
				.containsKey(MARKER)
				.doesNotContainKeys("nmissing", "nabsent");
			assertThat(written.after().origin()).isEqualTo(this.store.read(List.of(MARKER)).origin());
		}
	}

	@Test
	void originStaysWhileTheMarkerIsRewrittenAndIsTheSameForAllClients() {
		String version = write(MARKER, null, "first");
		String origin = this.store.read(List.of(MARKER)).origin();
		write(MARKER, version, "second");
		try (RecordStore other = connect()) {
			other.open();
			assertThat(other.read(List.of(MARKER)).origin()).isNotEmpty().isEqualTo(origin);
		}
	}

	@Test
	void keysDifferInEveryCharacter() {
		List<String> keys = List.of("na", "nA", "na ", "nä", "na\u0308", "n$a.b", "n\"\\", "n日本", "n😀");
		keys.forEach((key) -> assertThat(write(key, null, "text")).as(key).isNotNull());
		assertThat(ForwardingStore.all(this.store, "n")).containsOnlyKeys(keys);
	}

	@Test
	void largestRequestIsAccepted() {
		int count = this.store.maxKeys() - 1;
		String text = "x".repeat(RecordStore.MAX_WRITE_BYTES / count - 910);
		List<Write> writes = IntStream.range(0, count)
			.mapToObj((i) -> new Write("n" + "日".repeat(297) + i, null, text))
			.toList();
		assertThat(this.store.write(writes, List.of(MARKER)).versions()).hasSize(count);
		List<String> keys = Stream.concat(writes.stream().map(Write::key), Stream.of(MARKER)).toList();
		assertThat(this.store.read(keys).records()).hasSize(count);
	}

	@Test
	void listShowsOnlyItsPrefix() {
		List.of("ishop", "ishop/a", "ishop/b", "ishop0/a", "ishop.x/a", "nx")
			.forEach((key) -> write(key, null, "text"));
		assertThat(this.store.list("ishop/", "").records().keySet()).containsExactly("ishop/a", "ishop/b");
		assertThat(this.store.list("ishop/", "ishop/a").records().keySet()).containsExactly("ishop/b");
	}

	@Test
	void listenerHearsWhatIsPublishedUntilItsStoreIsClosed() {
		write(MARKER, null, "mark");
		this.store.publish("too early");
		List<String> heard = new CopyOnWriteArrayList<>();
		AtomicBoolean hasStarted = new AtomicBoolean();
		CompletableFuture<Void> listening;
		try (RecordStore other = connect()) {
			other.open();
			listening = CompletableFuture.runAsync(() -> other.listen(() -> hasStarted.set(true), heard::add),
					(task) -> new Thread(task).start());
			Await.until("the client listens", hasStarted::get);
			String longest = "x".repeat(32 * 1024);
			this.store.publish("first");
			this.store.publish(longest);
			Await.until("both texts have arrived", () -> heard, (seen) -> seen.size() >= 2);
			assertThat(heard).containsExactly("first", longest);
		}
		Await.until("listening has ended", listening::isDone);
	}

	@Test
	void lockManagersExcludeEachOtherAndHandOver() throws InterruptedException {
		LeaseRequest job = LeaseRequest.of("job", "k\n" + "ü".repeat(900));
		try (QuorumLockManager first = manager("first"); QuorumLockManager second = manager("second")) {
			Lease held = first.acquire(job);
			held.checkpoint("progress").save("half done", Duration.ofDays(1));
			assertThat(second.tryAcquire(job)).isEmpty();
			CompletableFuture<Lease> waiting = second.acquireAsync(job).toCompletableFuture();
			held.close();
			try (Lease next = waiting.join()) {
				assertThat(next.fencingToken()).isGreaterThan(held.fencingToken());
				assertThat(next.checkpoint("progress").read()).map(Checkpoint.Saved::text).contains("half done");
			}
		}
		Await.until("the instances have withdrawn", () -> ForwardingStore.all(this.store, "i").isEmpty());
	}

	private QuorumLockManager manager(String instance) {
		RecordStore unused = new ForwardingStore(connect()) {
			@Override
			public boolean wasUsed() {
				// Other tests have left signs of use, which would cause a quarantine
				return false;
			}
		};
		return RecordLockManagerFactory.connect("store", unused, PatientSettings.of("shop", instance, 1),
				RecordNodeSettings.defaults());
	}

	private String write(String key, String version, String text) {
		return this.store.write(List.of(new Write(key, version, text)), List.of()).versions().get(key);
	}

	private Stored read(String key) {
		return this.store.read(key.equals(MARKER) ? List.of(MARKER) : List.of(key, MARKER)).records().get(key);
	}

}
