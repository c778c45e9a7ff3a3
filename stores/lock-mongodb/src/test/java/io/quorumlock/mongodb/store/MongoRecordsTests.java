package io.quorumlock.mongodb.store;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Collation;
import com.mongodb.client.model.CollationStrength;
import com.mongodb.client.model.CreateCollectionOptions;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.junit.Installed;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests what is peculiar to {@link MongoRecords}, beyond the contracts. */
@Installed("mongod")
class MongoRecordsTests {

	private static final AtomicInteger databases = new AtomicInteger();

	private final MongoServer server = MongoReplicaSet.shared().members().get(0);

	private final MongoDatabase database = this.server.client().getDatabase("records" + databases.incrementAndGet());

	private final MongoRecords store = Stores.opened(MongoReplicaSet.shared().uri(), this.database.getName());

	@AfterEach
	void close() {
		this.store.close();
	}

	@Test
	void mixedWritesTellWhichWereMadeAndReviveNothing() {
		String marker = Stores.create(this.store, RecordStore.MARKER);
		Stores.create(this.store, "exists");
		Stores.create(this.store, "changed");
		Written written = this.store.write(List.of(new Write("exists", null, "new"), new Write("created", null, "new"),
				new Write("changed", "other", "new"), new Write("deleted", "other", "new"),
				new Write(RecordStore.MARKER, marker, "new")), List.of(RecordStore.MARKER));
		assertThat(written.versions()).containsOnlyKeys("created", RecordStore.MARKER);
		assertThat(written.after().records()).containsKeys("exists", "changed").doesNotContainKey("deleted");
		assertThat(written.after().records().get("exists").text()).isEqualTo("text");
	}

	@Test
	void deletionsShareAStatementAndSpareWhatHasChanged() {
		Stores.create(this.store, RecordStore.MARKER);
		String first = Stores.create(this.store, "first");
		String second = Stores.create(this.store, "second");
		Stores.create(this.store, "exists");
		// The record has the version that another deletion expects
		Stores.create(this.store, "swapped");
		this.database.getCollection("lock_records")
			.updateOne(new Document("_id", "swapped"), new Document("$set", new Document("v", second)));
		this.database.runCommand(new Document("profile", 2));
		Written written = this.store.write(List.of(new Write("first", first, null), new Write("exists", null, "new"),
				new Write("swapped", first, null), new Write("created", null, "new"),
				new Write("second", second, null)), List.of());
		this.database.runCommand(new Document("profile", 0));
		assertThat(written.versions()).containsKey("created").doesNotContainKeys("exists", "swapped");
		assertThat(this.store.read(List.of("first", "second", "swapped", RecordStore.MARKER)).records())
			.containsOnlyKeys("swapped", RecordStore.MARKER);
		assertThat(this.database.getCollection("system.profile").countDocuments(new Document("op", "remove"))).isOne();
	}

	@Test
	void requestsAskForAMajorityAndFollowWhatWasSeen() {
		this.database.runCommand(new Document("profile", 2));
		this.store.open();
		this.store.read(List.of("b", RecordStore.MARKER));
		Stores.create(this.store, "b");
		this.database.runCommand(new Document("profile", 0));
		assertThat(commands("find")).satisfiesExactly(
				(first) -> assertThat(first.get("readConcern")).isEqualTo(new Document("level", "linearizable")),
				(next) -> assertThat(next.get("readConcern", Document.class)).containsEntry("level", "majority")
					.containsKey("afterClusterTime"));
		assertThat(commands("insert")).singleElement()
			.satisfies((write) -> assertThat(write.get("writeConcern", Document.class)).containsEntry("w", "majority")
				.containsEntry("j", true));
	}

	private List<Document> commands(String name) {
		return this.database.getCollection("system.profile")
			.find(new Document("command." + name, "lock_records"))
			.map((entry) -> entry.get("command", Document.class))
			.into(new ArrayList<>());
	}

	@Test
	void collectionThatMakesKeysEqualIsRefused() {
		this.database.createCollection("lock_records", new CreateCollectionOptions()
			.collation(Collation.builder().locale("en").collationStrength(CollationStrength.PRIMARY).build()));
		assertThatExceptionOfType(RecordStoreException.class).isThrownBy(this.store::open)
			.withMessageContaining("has a collation");
	}

	@Test
	void messagesShowThatAnEmptyCollectionWasUsed() {
		assertThat(this.store.wasUsed()).isFalse();
		this.store.publish("hello");
		assertThat(this.store.wasUsed()).isTrue();
	}

	@Test
	void listeningEndsWhenTheRecordsOrTheDatabaseAreDroppedAndWhenTheStoreIsClosed() throws Exception {
		Stores.create(this.store, RecordStore.MARKER);
		assertEndsListening(() -> this.database.getCollection("lock_records").drop());
		assertEndsListening(this.database::drop);
		// This message creates a collection that is not capped
		this.store.publish("late");
		assertEndsListening(this.store::close);
	}

	private void assertEndsListening(Runnable event) throws Exception {
		CompletableFuture<String> heard = new CompletableFuture<>();
		CompletableFuture<Void> listening = CompletableFuture.runAsync(
				() -> this.store.listen(() -> this.store.publish("hello"), heard::complete),
				(task) -> new Thread(task).start());
		assertThat(CompletableFuture.anyOf(heard, listening).get()).isEqualTo("hello");
		assertThat(listening).isNotDone();
		event.run();
		listening.get();
	}

}
