package io.quorumlock.mongodb.store;

import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.CreateCollectionOptions;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexOptions;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordLockManagerFactory;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.junit.Installed;
import org.bson.Document;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests that collections and documents of the application are left as they are. */
@Installed("mongod")
class ForeignDataTests {

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	private static final AtomicInteger databases = new AtomicInteger();

	private final MongoReplicaSet set = MongoReplicaSet.shared();

	private final MongoDatabase database = this.set.members()
		.get(0)
		.client()
		.getDatabase("foreign" + databases.incrementAndGet());

	private final MongoCollection<Document> records = this.database.getCollection("lock_records");

	private final MongoCollection<Document> messages = this.database.getCollection("lock_records_messages");

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			# options of the collection       | its document
			{}                                | {text: 'from a customer'}
			{}                                | {t: 'from a customer'}
			{}                                | {_id: 1}
			{}                                | {}
			{}                                |
			{capped: true, size: 1048576}     | {t: 'from a customer'}
			{capped: true, size: 4096}        |
			{viewOn: 'orders', pipeline: []}  |
			""")
	void collectionWithTheNameOfTheMessagesIsLeftAlone(String options, String document) {
		Document create = new Document("create", "lock_records_messages");
		create.putAll(Document.parse(options));
		this.database.runCommand(create);
		if (document != null) {
			this.messages.insertOne(Document.parse(document));
		}
		List<Document> before = contents(this.messages);
		try (MongoRecords store = opened()) {
			assertThatExceptionOfType(RecordStoreException.class).isThrownBy(() -> store.publish("hello"))
				.withMessageContainingAll("'lock_records_messages'", "lock.mongodb.collection");
		}
		assertThat(contents(this.messages)).isEqualTo(before);
	}

	@Test
	void locksWorkWithoutMessagesAndTheLogSaysWhy() throws InterruptedException {
		connect("first").close();
		this.messages.drop();
		this.messages.insertMany(List.of(new Document("t", "v1 births born"), new Document("text", "a customer")));
		List<Document> before = contents(this.messages);
		try (RecordedLog log = new RecordedLog("io.quorumlock");
				QuorumLockManager ann = connect("ann");
				QuorumLockManager bob = connect("bob")) {
			Lease held = ann.acquire(JOB);
			CompletableFuture<Lease> waiting = bob.acquireAsync(JOB).toCompletableFuture();
			Await.until("both have warned", log::warnings, (lines) -> lines.size() >= 2);
			held.close();
			waiting.join().close();
			assertThat(log.warnings()).hasSize(2)
				.allSatisfy((line) -> assertThat(line).contains("'lock_records_messages'", "lock.mongodb.collection"));
		}
		assertThat(contents(this.messages)).isEqualTo(before);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void messagesOfTheLastReleaseAreRecognized(boolean isCapped) {
		if (isCapped) {
			this.database.createCollection("lock_records_messages",
					new CreateCollectionOptions().capped(true).sizeInBytes(1024 * 1024));
		}
		this.messages.insertMany(List.of(new Document(), new Document("t", "v1 births born"),
				new Document("t", "v1 replies%3Aann%2F0a wanted+1+shop%2Fjob births expired")));
		try (MongoRecords store = opened()) {
			store.publish("hello");
		}
		assertThat(contents(this.messages).get(0).get("options", Document.class)).containsEntry("capped", true);
		assertThat(this.messages.countDocuments()).isEqualTo(isCapped ? 4 : 1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "sendInvoices", "a" })
	void collectionOfShedLockIsRefusedAndLeftAlone(String name) {
		this.records.insertOne(new Document("_id", name).append("lockUntil", new Date(0)));
		List<Document> before = contents(this.records);
		try (QuorumLockManager manager = connect("ann")) {
			assertThatExceptionOfType(QuorumUnavailableException.class).isThrownBy(() -> manager.tryAcquire(JOB))
				.withMessageContainingAll("the collection 'lock_records'", "lock.mongodb.collection")
				.withMessageNotContaining("Check that the store is running");
		}
		assertThat(contents(this.records)).isEqualTo(before);
		assertThat(this.database.listCollectionNames()).containsExactly("lock_records");
	}

	@Test
	void emptyCollectionWithAnIndexOfTheApplicationIsRefusedAndStaysEmpty() {
		this.records.createIndex(new Document("orderNumber", 1), new IndexOptions().unique(true));
		try (QuorumLockManager manager = connect("ann")) {
			assertThatExceptionOfType(QuorumUnavailableException.class).isThrownBy(() -> manager.tryAcquire(JOB))
				.withMessageContainingAll("the collection 'lock_records' has an index", "lock.mongodb.collection");
		}
		assertThat(this.records.find()).isEmpty();
	}

	@Test
	void documentsThatJoinTheRecordsAreLeftAlone() throws InterruptedException {
		connect("first").close();
		List<Document> foreign = Stream.of("import", "nshop/job", "sendInvoices")
			.map((id) -> new Document("_id", id).append("lockUntil", new Date(0)))
			.toList();
		this.records.insertMany(foreign);
		try (QuorumLockManager manager = connect("ann"); MongoRecords store = opened()) {
			manager.acquire(LeaseRequest.of("other")).close();
			assertThatExceptionOfType(QuorumUnavailableException.class).isThrownBy(() -> manager.tryAcquire(JOB));
			// Beside a replacement, an insert is sent as an upsert
			assertThat(store
				.write(List.of(new Write("nshop/job", null, "new"), new Write("nx", "former", "new")), List.of())
				.versions()).isEmpty();
		}
		assertThat(this.records.find(Filters.exists("lockUntil"))).containsExactlyInAnyOrderElementsOf(foreign);
	}

	private MongoRecords opened() {
		return Stores.opened(this.set.uri(), this.database.getName());
	}

	private QuorumLockManager connect(String instance) {
		return RecordLockManagerFactory.connect("mongodb", Stores.of(this.set.uri(), this.database.getName()),
				PatientSettings.of("shop", instance, 1), RecordNodeSettings.defaults());
	}

	/** Returns the description of a collection, with its UUID, and its documents. */
	private List<Document> contents(MongoCollection<Document> collection) {
		List<Document> contents = this.database.listCollections()
			.filter(Filters.eq("name", collection.getNamespace().getCollectionName()))
			.into(new ArrayList<>());
		return collection.find().into(contents);
	}

}
