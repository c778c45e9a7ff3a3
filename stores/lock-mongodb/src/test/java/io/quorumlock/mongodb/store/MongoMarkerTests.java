package io.quorumlock.mongodb.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Aggregates;
import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeVote;
import io.quorumlock.QuarantineCause;
import io.quorumlock.mongodb.MongoLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.MarkerContract;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.junit.Installed;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what a single MongoDB server does after it may have lost its records. */
@Installed("mongod")
class MongoMarkerTests extends MarkerContract {

	/** Longer than an instance relies on its last check of the collection. */
	private static final Duration A_WHILE = Duration.ofMillis(150);

	private static MongoServer server;

	@BeforeAll
	static void startServer() {
		server = MongoServer.start();
	}

	@AfterAll
	static void stopServer() {
		if (server != null) {
			server.close();
		}
	}

	@Override
	protected List<Situation> situations() {
		return List.of(new Situation("crash", (store) -> server.restart()),
				situation("documents deleted", (store) -> records(store).deleteMany(new Document()),
						QuarantineCause.EMPTIED),
				situation("database dropped", (store) -> database(store).drop(), QuarantineCause.EMPTIED),
				situation("collection replaced by its copy",
						(store) -> records(store).aggregate(List.of(Aggregates.out("lock_records"))).toCollection(),
						QuarantineCause.RESTORED),
				situation("server replaced", (store) -> server.restartEmpty(), QuarantineCause.EMPTIED));
	}

	private static Situation situation(String name, Event event, QuarantineCause cause) {
		return new Situation(name, (store) -> {
			event.happen(store);
			letPass(A_WHILE);
		}, cause);
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		return MongoLocks.connect(settings, Stores.settings(server.uri()), "mark" + store, "lock_records");
	}

	@Test
	void instanceThatStartsOnARestoredDumpGetsNoLock() {
		connect(100, "former").close();
		List<Document> dump = records(100).find().into(new ArrayList<>());
		database(100).drop();
		records(100).insertMany(dump);
		try (QuorumLockManager next = start(100, settings("next"))) {
			assertThat(ask(next, LeaseRequest.of("free"))).isEqualTo(NodeVote.Vote.QUARANTINED);
		}
	}

	@Test
	void veryFirstStartHasNoQuarantine() {
		try (QuorumLockManager first = MongoLocks.connect("shop", server.uri() + "/fresh")) {
			assertThat(ask(first, LeaseRequest.of("free"))).isEqualTo(NodeVote.Vote.GRANTED);
		}
	}

	private static MongoDatabase database(int store) {
		return server.client().getDatabase("mark" + store);
	}

	private static MongoCollection<Document> records(int store) {
		return database(store).getCollection("lock_records");
	}

}
