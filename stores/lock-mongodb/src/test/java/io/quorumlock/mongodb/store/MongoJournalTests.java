package io.quorumlock.mongodb.store;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import com.mongodb.client.MongoCollection;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.ExpectedMarker;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.bson.Document;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that no write is confirmed while a crash could still take it back. */
@Installed("mongod")
class MongoJournalTests {

	private static final String FAIL_POINTS = "--setParameter=enableTestCommands=1";

	private static final String PAUSE = "pauseJournalFlusherBeforeFlush";

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void writeToASingleServerWaitsForTheJournal(boolean confirmsMarker) {
		try (MongoServer server = MongoServer.start(FAIL_POINTS)) {
			requireWaitForJournal(server, confirmsMarker);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void writeToAReplicaSetWaitsForTheJournal(boolean confirmsMarker) {
		try (MongoReplicaSet set = MongoReplicaSet.start(1, FAIL_POINTS)) {
			requireWaitForJournal(set.primary(), confirmsMarker);
		}
	}

	private static void requireWaitForJournal(MongoServer server, boolean confirmsMarker) {
		MongoCollection<Document> records = server.client()
			.getDatabase("shop")
			.getCollection(MongoRecords.DEFAULT_COLLECTION);
		try (MongoRecords store = Stores.opened(server.uri(), "shop")) {
			List<String> onlyMarker = List.of(RecordStore.MARKER);
			ExpectedMarker marker = new ExpectedMarker(Stores.create(store, RecordStore.MARKER),
					store.read(onlyMarker).origin());
			server.admin("{configureFailPoint: '%s', mode: 'alwaysOn'}".formatted(PAUSE));
			server.admin(
					"{waitForFailPoint: '%s', timesEntered: 1, maxTimeMS: %d}".formatted(PAUSE, TestTimeouts.MILLIS));
			CompletableFuture<String> version = CompletableFuture.supplyAsync(() -> confirmsMarker
					? store.writeAndConfirm(List.of(new Write("second", null, "text")), onlyMarker, marker)
						.versions()
						.get("second")
					: Stores.create(store, "second"));
			Await.until("the server has made the write", records::countDocuments, (seen) -> seen == 2);
			// An early answer would arrive long before these later ones
			for (int i = 0; i < 100; i++) {
				server.admin("{ping: 1}");
			}
			assertThat(version).as("the write while the journal stands still").isNotDone();
			server.admin("{configureFailPoint: '%s', mode: 'off'}".formatted(PAUSE));
			assertThat(version.join()).isNotEmpty();
		}
	}

}
