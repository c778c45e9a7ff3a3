package io.quorumlock.verification.transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import io.quorumlock.LeaseLostException;
import io.quorumlock.mongodb.store.MongoFence;
import io.quorumlock.spring.autoconfigure.transaction.MongoFenceAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.transaction.MongoTransactionFence;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.time.Ticker;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.data.mongodb.core.SimpleMongoClientDatabaseFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** The fence changes a collection {@code lock_fence} only if it is the library's own. */
@Installed("mongod")
class MongoFenceCollectionTests {

	private static final String FOREIGN_DOCUMENT = "{insert: 'lock_fence', documents: [{_id: 7, usedAt: {$date: 0}}]}";

	private static final String SLOT_OF_0_4 = """
			{insert: 'lock_fence', documents: [{_id: {lock: 'other', slot: 0}, token: {$numberLong: '5'}, uses: 1}]}""";

	private static final String INDEX_OF_0_4 = """
			{createIndexes: 'lock_fence',
			indexes: [{name: 'usedAt_1', key: {usedAt: 1}, expireAfterSeconds: 604800}]}""";

	private static final String OTHER_INDEX = "{createIndexes: 'lock_fence', indexes: [{name: 'a', key: {area: 1}}]}";

	private static final AtomicInteger databases = new AtomicInteger();

	private final MongoReplicaSet set = MongoReplicaSet.shared();

	private final MongoDatabase database = this.set.primary()
		.client()
		.getDatabase("owner" + databases.incrementAndGet());

	private final MongoCollection<Document> fence = this.database.getCollection("lock_fence");

	private final List<Warnings> warnings = List.of(new Warnings(MongoFenceAutoConfiguration.class),
			new Warnings(MongoTransactionFence.class));

	@AfterEach
	void stopRecording() {
		this.warnings.forEach(Warnings::close);
	}

	@ParameterizedTest
	@ValueSource(strings = { FOREIGN_DOCUMENT, OTHER_INDEX,
			"{insert: 'lock_fence', documents: [{_id: {lock: 'gate', slot: 0}, token: 'abc'}]}",
			"{createIndexes: 'lock_fence', indexes: [{name: 'usedAt_1', key: {usedAt: 1}, expireAfterSeconds: 60}]}",
			"{create: 'lock_fence', validator: {area: {$exists: true}}}",
			"{create: 'lock_fence', capped: true, size: 4096}", "{create: 'lock_fence', viewOn: 'areas'}" })
	void collectionOfTheApplicationIsLeftAlone(String command) {
		run(command);
		List<Document> before = contents();
		try (MongoFencedApplication application = start()) {
			assertRefused(application);
			Await.until("the log names the collection",
					() -> log().contains("'lock_fence' in the database '" + this.database.getName()));
			application.inTransaction(application::book);
			assertThat(contents()).isEqualTo(before);
			this.fence.drop();
			assertFenced(application);
		}
	}

	@Test
	void transactionsGoOnUnfencedIfTheSettingMayBeMeantForJdbc() {
		run(FOREIGN_DOCUMENT);
		List<Document> before = contents();
		assertThat(optionalFence()
			.prepare(new SimpleMongoClientDatabaseFactory(this.set.primary().client(), this.database.getName())))
			.isFalse();
		assertThat(log()).contains("'lock_fence'", "'lock.fence-transactions'");
		assertThat(contents()).isEqualTo(before);
	}

	@ParameterizedTest
	@ValueSource(strings = { "{create: 'lock_fence'}", SLOT_OF_0_4, INDEX_OF_0_4, INDEX_OF_0_4 + ";" + OTHER_INDEX,
			SLOT_OF_0_4 + ";" + OTHER_INDEX })
	void collectionOfAnEarlierVersionOrOfAnAdministratorIsUsed(String commands) {
		List.of(commands.split(";", -1)).forEach(this::run);
		try (MongoFencedApplication application = start()) {
			assertFenced(application);
		}
		assertThat(this.fence.listIndexes()).anyMatch((index) -> index.containsKey("expireAfterSeconds"));
		assertThat(log()).doesNotContain("'lock_fence' in the database '" + this.database.getName());
	}

	@Test
	void collectionThatAnEarlierVersionHasSharedStaysInUseButGetsNoIndex() {
		run(FOREIGN_DOCUMENT);
		run(SLOT_OF_0_4);
		try (MongoFencedApplication application = start()) {
			assertFenced(application);
		}
		assertThat(this.fence.listIndexes()).hasSize(1);
		assertThat(this.fence.find(new Document("_id", 7))).hasSize(1);
		assertThat(log()).contains("has documents of the lock library and other documents");
	}

	@Test
	void userWhoMayOnlyWriteCanTellTheCollectionsApart() {
		try (MongoServer server = MongoServer.start("--auth")) {
			server.admin("{createUser: 'root', pwd: 'root', roles: ['root']}");
			try (MongoClient root = MongoClients.create("mongodb://root:root@" + server.address());
					MongoClient writer = MongoClients.create("mongodb://writer:writer@" + server.address())) {
				root.getDatabase("admin").runCommand(Document.parse("""
						{createRole: 'writer', roles: [], privileges: [{resource: {db: '', collection: 'lock_fence'},
						actions: ['createIndex', 'insert', 'update']}]}"""));
				root.getDatabase("admin")
					.runCommand(Document.parse("{createUser: 'writer', pwd: 'writer', roles: ['writer']}"));
				root.getDatabase("theirs").runCommand(Document.parse(FOREIGN_DOCUMENT));
				root.getDatabase("ours").runCommand(Document.parse(SLOT_OF_0_4));
				for (String name : List.of("theirs", "ours", "new")) {
					boolean isOurs = !name.equals("theirs");
					assertThat(optionalFence().prepare(new SimpleMongoClientDatabaseFactory(writer, name))).as(name)
						.isEqualTo(isOurs);
					assertThat(root.getDatabase(name).getCollection("lock_fence").listIndexes())
						.hasSize(isOurs ? 2 : 1);
				}
				assertThat(root.getDatabase("theirs").getCollection("lock_fence").find())
					.containsExactly(Document.parse("{_id: 7, usedAt: {$date: 0}}"));
			}
		}
	}

	@Test
	void missingIndexIsReportedIfTheUserMayNotCreateIt() {
		try (MongoServer server = MongoServer.start("--auth"); Warnings own = new Warnings(MongoFence.class)) {
			server.admin("{createUser: 'root', pwd: 'root', roles: ['root']}");
			try (MongoClient root = MongoClients.create("mongodb://root:root@" + server.address());
					MongoClient writer = MongoClients.create("mongodb://writer:writer@" + server.address())) {
				String privileges = "privileges: [{resource: {db: '', collection: 'lock_fence'}, actions: [%s]}]";
				MongoDatabase admin = root.getDatabase("admin");
				admin.runCommand(Document.parse("{createRole: 'writer', roles: [], "
						+ privileges.formatted("'insert', 'update', 'listIndexes'") + "}"));
				admin.runCommand(Document.parse("{createUser: 'writer', pwd: 'writer', roles: ['writer']}"));
				root.getDatabase("indexed").runCommand(Document.parse(INDEX_OF_0_4));
				for (String name : List.of("indexed", "bare")) {
					assertThat(optionalFence().prepare(new SimpleMongoClientDatabaseFactory(writer, name))).isTrue();
				}
				admin.runCommand(Document
					.parse("{grantPrivilegesToRole: 'writer', " + privileges.formatted("'createIndex'") + "}"));
				optionalFence().prepare(new SimpleMongoClientDatabaseFactory(writer, "bare"));
				assertThat(own.messages()).singleElement().asString().contains("'bare'", "'createIndex'");
				assertThat(root.getDatabase("bare").getCollection("lock_fence").listIndexes()).hasSize(2);
			}
		}
	}

	private static MongoTransactionFence optionalFence() {
		return new MongoTransactionFence(Ticker.system(), (lock) -> List.of(), (task) -> task, false, null);
	}

	private MongoFencedApplication start() {
		return new MongoFencedApplication(this.set.uri(), this.database.getName());
	}

	private String log() {
		return this.warnings.stream().map(Warnings::messages).toList().toString();
	}

	private void run(String command) {
		this.database.runCommand(Document.parse(command));
	}

	private List<Document> contents() {
		List<Document> all = this.fence.find().into(new ArrayList<>());
		boolean isView = this.database.listCollections().filter(new Document("type", "view")).first() != null;
		return isView ? all : this.fence.listIndexes().into(all);
	}

	private static void assertRefused(MongoFencedApplication application) {
		assertThatExceptionOfType(InvalidDataAccessResourceUsageException.class)
			.isThrownBy(() -> application.underLock(1, application::book))
			.withMessageContainingAll("'lock_fence'", "'lock.fence-transactions'");
		assertThat(application.bookings()).isZero();
	}

	private static void assertFenced(MongoFencedApplication application) {
		application.underLock(2, application::book);
		assertThatExceptionOfType(LeaseLostException.class)
			.isThrownBy(() -> application.underLock(1, application::book));
	}

}
