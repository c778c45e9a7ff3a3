package io.quorumlock.mongodb.store;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Aggregates;
import com.mongodb.client.model.Filters;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.ExpectedMarker;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.junit.Installed;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests the command that writes names and confirms the marker, on a single server. */
@Installed("mongod")
class OneCommandTests {

	private static final List<String> ONLY_MARKER = List.of(RecordStore.MARKER);

	private static final AtomicInteger databases = new AtomicInteger();

	private static MongoServer server;

	private final MongoDatabase database = server.client().getDatabase("shop" + databases.incrementAndGet());

	private final MongoCollection<Document> records = this.database.getCollection("lock_records");

	private final MongoRecords store = Stores.opened(server.uri(), this.database.getName());

	private final String known = Stores.create(this.store, "nknown");

	private final ExpectedMarker marker = new ExpectedMarker(Stores.create(this.store, RecordStore.MARKER),
			this.store.read(ONLY_MARKER).origin());

	@BeforeAll
	static void start() {
		server = MongoServer.start("--setParameter=enableTestCommands=1");
	}

	@AfterAll
	static void stop() {
		if (server != null) {
			server.close();
		}
	}

	@AfterEach
	void close() {
		this.store.close();
	}

	@Test
	void namesAndMarkerTakeOneCommand() {
		Document before = this.records.find(Filters.eq(RecordStore.MARKER)).first();
		this.database.runCommand(new Document("profile", 2));
		Written written = write();
		assertThat(written.isMarkerConfirmed()).isTrue();
		assertThat(written.versions()).containsOnlyKeys("nknown", "nnew");
		// The profiler lists each statement of an update, and any other command
		assertThat(this.database.getCollection("system.profile")
			.find(Filters.eq("appName", "quorum-lock"))
			.map((entry) -> entry.getString("op"))).containsExactly("update", "update", "update");
		assertThat(this.records.find(Filters.eq(RecordStore.MARKER)).first()).isEqualTo(before);
	}

	@Test
	void conflictsHoldUpNoOtherWrite() {
		Stores.create(this.store, "ntaken");
		String changed = Stores.create(this.store, "nchanged");
		Written written = this.store.writeAndConfirm(List.of(new Write("ntaken", null, "new"),
				new Write("ndeleted", "former", "new"), new Write("nchanged", "$v", "new"),
				new Write("nknown", this.known, "new"), new Write("nnew", null, "new")), ONLY_MARKER, this.marker);
		assertThat(written.versions()).containsOnlyKeys("nknown", "nnew");
		assertThat(written.after().records()).containsKey(RecordStore.MARKER).doesNotContainKey("ndeleted");
		assertThat(written.after().records().get("ntaken").text()).isEqualTo("text");
		assertThat(written.after().records().get("nchanged").version()).isEqualTo(changed);
	}

	@Test
	void changedOrDeletedMarkerIsNotConfirmed() {
		this.store.write(List.of(new Write(RecordStore.MARKER, this.marker.version(), "other")), List.of());
		assertThat(write().isMarkerConfirmed()).isFalse();
		this.records.deleteMany(new Document());
		Written written = this.store.writeAndConfirm(List.of(new Write("nnew", null, "new")), ONLY_MARKER, this.marker);
		assertThat(written.isMarkerConfirmed()).isFalse();
		assertThat(written.after().records()).doesNotContainKey(RecordStore.MARKER);
	}

	/** MongoDB's manual does not describe the option {@code collectionUUID}. */
	@Test
	void copyOfTheCollectionIsNotWrittenAndShowsItsOriginAtOnce() {
		this.records.aggregate(List.of(Aggregates.out("lock_records"))).toCollection();
		Written written = write();
		assertThat(written.isMarkerConfirmed()).isFalse();
		assertThat(written.versions()).isEmpty();
		assertThat(written.after().origin()).isNotEmpty().isNotEqualTo(this.marker.origin());
	}

	@Test
	void droppedCollectionIsNotCreatedAgain() {
		this.records.drop();
		assertThat(write().isMarkerConfirmed()).isFalse();
		assertThat(this.database.listCollectionNames()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(ints = { 72, 40415 })
	void serverThatRefusesTheOptionGetsTheWriteWithoutIt(int code) {
		failNextUpdate("errorCode: " + code);
		Written written = write();
		assertThat(written.isMarkerConfirmed()).isFalse();
		assertThat(written.versions()).containsOnlyKeys("nknown", "nnew");
	}

	@Test
	void writeThatNoMajorityHasConfirmedFails() {
		failNextUpdate("writeConcernError: {code: 64, errmsg: 'waiting for replication timed out'}");
		assertThatExceptionOfType(RecordStoreException.class).isThrownBy(this::write)
			.withMessageContaining("did not confirm");
	}

	@Test
	void validatorIsALastingRefusal() {
		this.database.runCommand(Document.parse("{collMod: 'lock_records', validator: {price: {$exists: true}}}"));
		NodeProblem problem = assertThatExceptionOfType(RecordStoreException.class).isThrownBy(this::write)
			.actual()
			.problem();
		assertThat(problem.kind()).isEqualTo(Kind.REFUSED);
		assertThat(problem.reason()).contains("error 121", "validator", "lock.mongodb.collection");
	}

	private static void failNextUpdate(String failure) {
		server.admin("{configureFailPoint: 'failCommand', mode: {times: 1}, data: {failCommands: ['update'], %s}}"
			.formatted(failure));
	}

	private Written write() {
		return this.store.writeAndConfirm(
				List.of(new Write("nknown", this.known, "new"), new Write("nnew", null, "new")), ONLY_MARKER,
				this.marker);
	}

}
