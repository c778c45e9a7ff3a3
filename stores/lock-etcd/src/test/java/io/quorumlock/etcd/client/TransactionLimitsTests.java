package io.quorumlock.etcd.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for requests with many keys, on a server with etcd's default limits. */
@Installed("etcd")
class TransactionLimitsTests {

	/** A version that no record has. */
	private static final String STALE = "1";

	@RegisterExtension
	final Clients clients = new Clients();

	private final EtcdSettings settings = this.clients.settings(EtcdServer.shared().uri());

	@ParameterizedTest
	@CsvSource({ "127, 0", "128, 0", "126, 1", "127, 1", "200, 0", "201, 100", "199, 101", "1, 126", "1, 127", "1, 575",
			"501, 75", "575, 1", "576, 0" })
	void writesAndReadsShareOneTransaction(int writes, int reads) {
		EtcdRecords store = this.clients.open(this.settings);
		List<String> thenRead = existing(store, reads);
		Written written = store.write(creations(writes, Set.of()), thenRead);
		assertThat(written.versions()).hasSize(writes);
		assertThat(Set.copyOf(written.versions().values())).as("revisions").hasSize(1);
		assertMade(store, creations(writes, Set.of()), thenRead, written);
	}

	@ParameterizedTest
	@CsvSource({ "126, 1, 0", "127, 1, 126", "128, 0, 99", "300, 27, 100", "300, 28, 199", "201, 1, 200", "1, 575, 0",
			"501, 75, 500", "576, 0, 575" })
	void conflictInOnePartRefusesOnlyItsOwnWrite(int count, int reads, int conflict) {
		EtcdRecords store = this.clients.open(this.settings);
		List<String> thenRead = existing(store, reads);
		Clients.create(this.clients.open(this.settings), "key" + conflict);
		List<Write> writes = creations(count, Set.of(conflict));
		Written written = store.write(writes, thenRead);
		assertMade(store, writes, thenRead, written);

		// After a conflict, each write is sent as a transaction of its own
		List<Write> changes = writes.stream()
			.map((write) -> new Write(write.key(), written.versions().getOrDefault(write.key(), STALE),
					(write.key().hashCode() % 3 == 0) ? null : "changed"))
			.toList();
		assertMade(store, changes, thenRead, store.write(changes, thenRead));
	}

	@Test
	void conflictsInAllPartsRefuseOnlyTheirOwnWrites() {
		assertLargestWriteWithConflicts(this.clients.open(this.settings));
	}

	@ParameterizedTest
	@ValueSource(ints = { 127, 128, 200, 201, TransactionLimits.MAX_KEYS })
	void readFindsAllRecordsAndChangesNothing(int count) {
		EtcdRecords store = this.clients.open(this.settings);
		List<String> keys = existing(store, count);
		RecordStore.Reading reading = store.read(keys);
		assertThat(reading.records()).containsOnlyKeys(keys);
		assertThat(reading.origin()).isNotEmpty().isEqualTo(store.read(Clients.ONLY_MARKER).origin());
		assertThat(store.write(List.of(), keys).after().records()).isEqualTo(reading.records());
	}

	@Test
	void lifetimesReachTheWritesOfAllParts() {
		EtcdRecords store = this.clients.open(this.settings);
		store.write(creations(250, Set.of(150)).stream().map((write) -> write.lasting(3_600_000)).toList(), List.of());
		String answer = EtcdServer.shared()
			.post("kv/range", new EtcdRequests(this.clients.prefix()).list("key", "", 250));
		assertThat(JsonReader.read(answer).get("kvs").items()).hasSize(249)
			.allMatch((pair) -> pair.get("lease").exists());
	}

	/** With these keys and texts, 166 writes are the most that fit into one request. */
	@ParameterizedTest
	@CsvSource({ "126, 5900, false", "166, 3680, false", "167, 3680, true", "575, 360, true" })
	void longestKeysAreSplitOnlyIfTheyExceedTheSizeOfARequest(int count, int textLength, boolean isSplit) {
		String prefix = "%9s%s/".formatted(count, "日".repeat(190));
		EtcdRecords store = this.clients.open(this.settings.withPrefix(prefix));
		List<Write> writes = IntStream.range(0, count)
			.mapToObj((i) -> new Write("日".repeat(399) + (100 + i), (i == 1) ? STALE : null, "t".repeat(textLength)))
			.toList();
		existing(store, 1);
		Clients.create(store, writes.get(1).key());
		// A conflict makes the next request as large as it can be
		store.write(creations(2, Set.of(0)), List.of());
		Written written = store.write(writes, Clients.ONLY_MARKER);
		assertThat(Set.copyOf(written.versions().values()).size() > 1).as("has several revisions").isEqualTo(isSplit);
		assertMade(store, writes, Clients.ONLY_MARKER, written);
	}

	@Test
	void requestsWithFewKeysHaveNoParts() {
		EtcdRequests requests = new EtcdRequests("prefix/");
		List<Write> writes = creations(127, Set.of());
		assertThat(requests.read(writes.stream().map(Write::key).toList())).doesNotContain("request_txn");
		assertThat(JsonReader.read(requests.writeEach(writes, Map.of(), List.of())).get("success").items())
			.hasSize(127);
	}

	/** Checks both ways to write in parts, for tests that have other servers. */
	static void assertLargestWriteWithConflicts(EtcdRecords store) {
		List<String> thenRead = existing(store, 1);
		List<Write> writes = creations(store.maxKeys() - 1, Set.of(0, 199, 200, 350, 499, 574));
		assertMade(store, writes, thenRead, store.write(writes, thenRead));
	}

	/** Returns writes of new records, of which some expect a version instead. */
	static List<Write> creations(int count, Set<Integer> stale) {
		return IntStream.range(0, count)
			.mapToObj((i) -> new Write("key" + i, stale.contains(i) ? STALE : null, "text" + i))
			.toList();
	}

	/** Creates records, of which the last is the marker, and returns their keys. */
	private static List<String> existing(EtcdRecords store, int count) {
		List<String> keys = IntStream.rangeClosed(1, count)
			.mapToObj((i) -> (i < count) ? "other" + i : RecordStore.MARKER)
			.toList();
		store.write(keys.stream().map((key) -> new Write(key, null, "text")).toList(), List.of());
		return keys;
	}

	/** Checks that exactly the writes without a stale version were made and reported. */
	private static void assertMade(EtcdRecords store, List<Write> writes, List<String> thenRead, Written written) {
		List<String> keys = Stream.concat(writes.stream().map(Write::key), thenRead.stream()).toList();
		Map<String, Stored> others = new HashMap<>(store.read(keys).records());
		List<String> made = new ArrayList<>();
		for (Write write : writes) {
			String key = write.key();
			if (STALE.equals(write.version())) {
				assertThat(others.get(key)).matches((kept) -> kept == null || kept.text().equals("text"));
			}
			else {
				made.add(key);
				assertThat(others.remove(key)).as(key)
					.isEqualTo((write.text() != null) ? new Stored(written.versions().get(key), write.text()) : null);
			}
		}
		assertThat(written.versions().keySet()).isEqualTo(Set.copyOf(made));
		if (thenRead.isEmpty()) {
			assertThat(written.after()).isNull();
		}
		else {
			assertThat(written.after().records()).isEqualTo(others).containsKeys(thenRead.toArray(String[]::new));
			assertThat(written.after().origin()).isNotEmpty().isEqualTo(store.read(Clients.ONLY_MARKER).origin());
		}
	}

}
