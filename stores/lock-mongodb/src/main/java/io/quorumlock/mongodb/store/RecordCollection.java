package io.quorumlock.mongodb.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import com.mongodb.ClientSessionOptions;
import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoCommandException;
import com.mongodb.ReadConcern;
import com.mongodb.ServerAddress;
import com.mongodb.WriteConcern;
import com.mongodb.bulk.BulkWriteError;
import com.mongodb.bulk.BulkWriteResult;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.BulkWriteOptions;
import com.mongodb.client.model.DeleteManyModel;
import com.mongodb.client.model.DeleteOneModel;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.InsertOneModel;
import com.mongodb.client.model.ReplaceOneModel;
import com.mongodb.client.model.ReplaceOptions;
import com.mongodb.client.model.WriteModel;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Clock;
import io.quorumlock.records.node.RecordStore.ExpectedMarker;
import io.quorumlock.records.node.RecordStore.Page;
import io.quorumlock.records.node.RecordStore.Reading;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Ticker;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.conversions.Bson;
import org.bson.types.ObjectId;
import org.jspecify.annotations.Nullable;

/**
 * The collection of the records, as one causally consistent session sees it.
 * <p>
 * In a replica set, reads and writes ask for a majority, so an election takes nothing
 * back. A former primary may not know yet that it was replaced. It cannot confirm a
 * write, and the session keeps it from showing less than this client has already seen.
 * The same holds behind routers, each of which tells the time of its own clock.
 * <p>
 * An instance lasts until a request fails. Not thread-safe.
 */
final class RecordCollection {

	private static final int PAGE = 500;

	/** Far less than it takes to drop a collection and to restore it. */
	private static final long ORIGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

	private static final Bson WITH_TIME = BsonDocument.parse("{v: 1, t: 1, now: '$$NOW'}");

	private static final Bson ASCENDING = BsonDocument.parse("{_id: 1}");

	/** A query is no snapshot, so it must come to the incarnation marker last. */
	private static final Bson MARKER_LAST = BsonDocument.parse("{_id: -1}");

	private static final Bson WITHOUT_TIME = BsonDocument.parse("{v: 1, t: 1}");

	private static final int COLLECTION_UUID_MISMATCH = 361;

	/**
	 * FailedToParse, InvalidOptions and IDLUnknownField, with which a server refuses to
	 * compare the UUID. It does while its feature compatibility version is below 6.0.
	 */
	private static final Set<Integer> UNKNOWN_OPTION = Set.of(9, 72, 40415);

	private final String writer = Entropy.system().id();

	private final DedicatedClient client;

	private final boolean isReplicaSet;

	private final boolean isBehindRouters;

	private final MongoCollection<BsonDocument> records;

	private final ClientSession session;

	private final CollectionCheck check;

	/** The limit for the server, which can thus answer before the client gives up. */
	private final long serverMillis;

	/** The address of a server that is not a member of a replica set. */
	private @Nullable ServerAddress singleServer;

	private String processAtStart = "";

	private long writes;

	private boolean confirmsInOneCommand;

	private String origin = "";

	private long originAskedAt;

	RecordCollection(DedicatedClient client, String name, int timeoutMillis, MongoTopology topology) {
		this.client = client;
		this.isReplicaSet = topology.hasElections();
		this.isBehindRouters = topology == MongoTopology.SHARDED_CLUSTER;
		this.confirmsInOneCommand = client.checksCollectionUuid();
		this.serverMillis = timeoutMillis * 9L / 10;
		// If it is asked for a majority, a single server of MongoDB 8.0 confirms a write
		// before its journal has it
		WriteConcern members = this.isReplicaSet ? WriteConcern.MAJORITY : WriteConcern.W1;
		this.records = client.database()
			.getCollection(name, BsonDocument.class)
			.withReadConcern(ReadConcern.MAJORITY)
			.withWriteConcern(members.withJournal(true).withWTimeout(this.serverMillis, TimeUnit.MILLISECONDS));
		this.session = client.driver().startSession(ClientSessionOptions.builder().causallyConsistent(true).build());
		this.check = new CollectionCheck(client.database(), this.records, this.session, this.isBehindRouters);
	}

	/**
	 * Begins the session. Only the real primary can answer a linearizable read, so the
	 * session begins after everything that earlier sessions have seen. It does not take
	 * over their times, which a restored replica set might never reach.
	 */
	void begin() {
		MongoCollection<BsonDocument> strict = this.records
			.withReadConcern(this.isReplicaSet ? ReadConcern.LINEARIZABLE : ReadConcern.MAJORITY);
		// MongoDB allows no linearizable read in a causally consistent session
		try (ClientSession first = this.client.driver()
			.startSession(ClientSessionOptions.builder().causallyConsistent(false).build());
				MongoCursor<BsonDocument> cursor = strict.find(first, Filters.eq("_id", RecordStore.MARKER))
					.maxTime(this.serverMillis, TimeUnit.MILLISECONDS)
					.cursor()) {
			this.session.advanceClusterTime(first.getClusterTime());
			this.session.advanceOperationTime(first.getOperationTime());
			this.singleServer = this.isReplicaSet ? null : cursor.getServerAddress();
			this.processAtStart = this.client.processOfPrimary(cursor.getServerAddress());
		}
		askForOrigin();
	}

	Reading read(List<String> keys) {
		BsonArray ids = new BsonArray(keys.size());
		keys.forEach((key) -> ids.add(new BsonString(key)));
		Map<String, Stored> found = new HashMap<>();
		Clock clock = null;
		try (MongoCursor<BsonDocument> cursor = this.records
			.find(this.session, new BsonDocument("_id", new BsonDocument("$in", ids)))
			.projection(WITH_TIME)
			.sort(MARKER_LAST)
			.batchSize(keys.size() + 1)
			.cursor()) {
			String process = this.client.processOfPrimary(cursor.getServerAddress());
			while (cursor.hasNext()) {
				BsonDocument document = cursor.next();
				found.put(RecordDocuments.key(document), RecordDocuments.stored(document));
				clock = clock(process, document.getDateTime("now").getValue() * 1000);
			}
		}
		if (!found.containsKey(RecordStore.MARKER)) {
			this.origin = "";
		}
		else if (this.origin.isEmpty() || Ticker.system().nanos() - this.originAskedAt > ORIGIN_NANOS) {
			askForOrigin();
		}
		// Behind a router, the query has told the time of a server that nobody names
		return new Reading(found, this.origin, this.isBehindRouters ? this.client.clockOfRouter() : clock);
	}

	/** The ID of a process has the second at which the process was started. */
	private Clock clock(String process, long micros) {
		if (this.isReplicaSet || process.isEmpty() || !process.equals(this.processAtStart)) {
			return new Clock(process, micros);
		}
		long started = TimeUnit.MILLISECONDS.toMicros(new ObjectId(process).getDate().getTime() + 1000);
		return new Clock(process, micros, Math.max(0, micros - started));
	}

	private void askForOrigin() {
		this.originAskedAt = Ticker.system().nanos();
		this.origin = this.check.uuid();
	}

	/** Writes names, and confirms the marker in the same command if the server can. */
	Written writeAndConfirm(List<Write> all, List<String> thenRead, ExpectedMarker marker) {
		if (!this.confirmsInOneCommand || marker.origin().isEmpty()) {
			return write(all, thenRead);
		}
		String version = nextVersion();
		ConfirmingUpdate update = new ConfirmingUpdate(all, version);
		BsonDocument answer;
		try {
			answer = this.client.database()
				.runCommand(this.session, update.command(this.records.getNamespace().getCollectionName(), marker,
						this.records.getWriteConcern()), BsonDocument.class);
			MongoFailures.requireWritten(answer);
		}
		catch (MongoCommandException ex) {
			if (UNKNOWN_OPTION.contains(ex.getErrorCode())) {
				// The server has refused the option before the first statement
				this.confirmsInOneCommand = false;
				return write(all, thenRead);
			}
			if (ex.getErrorCode() != COLLECTION_UUID_MISMATCH) {
				throw ex;
			}
			this.origin = "";
			return findOutWhich(all, version, new HashMap<>(), thenRead);
		}
		Map<String, String> versions = update.versions(answer);
		return (update.confirmsMarker(answer) && versions.size() == all.size()) ? new Written(versions, null, true)
				: findOutWhich(all, version, versions, thenRead);
	}

	Written write(List<Write> writes, List<String> thenRead) {
		// With the deletions last, each other write has the index of its statement
		List<Write> all = writes.stream().sorted(Comparator.comparing((each) -> each.text() == null)).toList();
		if (all.stream().anyMatch((each) -> each.version() == null && each.key().equals(RecordStore.MARKER))) {
			// The marker is the first record, and makes the collection that of the locks
			this.check.requireOwn();
		}
		String version = nextVersion();
		// Inserts and replacements are different commands, each with its own wait for
		// the journal. An insert can join the replacements as an upsert
		boolean asUpsert = all.stream().anyMatch(RecordDocuments::isReplacedBy);
		Set<Integer> duplicates = Set.of();
		BulkWriteResult result;
		try {
			result = this.records.bulkWrite(this.session, models(all, version, asUpsert),
					new BulkWriteOptions().ordered(false));
		}
		catch (MongoBulkWriteException ex) {
			if (ex.getWriteConcernError() != null || ex.getWriteErrors()
				.stream()
				.anyMatch((error) -> error.getCode() != MongoErrorCodes.DUPLICATE_KEY)) {
				throw ex;
			}
			result = ex.getWriteResult();
			duplicates = ex.getWriteErrors().stream().map(BulkWriteError::getIndex).collect(Collectors.toSet());
		}
		// The answer names the failed inserts, but only counts the other writes
		boolean allReplaced = result.getMatchedCount() == all.stream().filter(RecordDocuments::isReplacedBy).count();
		boolean allDeleted = result.getDeletedCount() == all.stream().filter((each) -> each.text() == null).count();
		Map<String, String> versions = new HashMap<>();
		for (int i = 0; i < all.size(); i++) {
			Write write = all.get(i);
			if ((write.text() == null) ? allDeleted
					: (RecordDocuments.isReplacedBy(write) ? allReplaced : !duplicates.contains(i))) {
				versions.put(write.key(), (write.text() != null) ? version : "");
			}
			if (write.key().equals(RecordStore.MARKER)) {
				this.origin = "";
			}
		}
		return (allReplaced || result.getMatchedCount() == 0) ? new Written(versions, null)
				: findOutWhich(all, version, versions, thenRead);
	}

	private String nextVersion() {
		checkSameProcess();
		return this.writer + ++this.writes;
	}

	/**
	 * A single server shows writes that its journal does not have yet. After a restart,
	 * no write may rest on what was read before it.
	 */
	private void checkSameProcess() {
		ServerAddress server = this.singleServer;
		if (server != null && !this.client.processOfPrimary(server).equals(this.processAtStart)) {
			throw MongoFailures.exception(MongoFailures.LOST);
		}
	}

	private Written findOutWhich(List<Write> all, String version, Map<String, String> versions, List<String> thenRead) {
		Set<String> keys = new LinkedHashSet<>();
		all.stream().map(Write::key).filter((key) -> !versions.containsKey(key)).forEach(keys::add);
		keys.addAll(thenRead);
		Reading reading = read(new ArrayList<>(keys));
		reading.records().forEach((key, stored) -> {
			if (stored.version().equals(version)) {
				versions.put(key, version);
			}
		});
		return new Written(versions, thenRead.isEmpty() ? null : reading);
	}

	/**
	 * Puts all deletions into one statement at the end, because MongoDB waits for its
	 * journal after each statement, and the cleanup deletes hundreds of records at once.
	 */
	private static List<WriteModel<BsonDocument>> models(List<Write> all, String newVersion, boolean asUpsert) {
		List<WriteModel<BsonDocument>> models = new ArrayList<>();
		Map<String, String> deleted = new LinkedHashMap<>();
		for (Write write : all) {
			String text = write.text();
			if (text != null) {
				models.add(model(write, text, newVersion, asUpsert));
			}
			else {
				deleted.put(write.key(), Objects.requireNonNullElse(write.version(), newVersion));
			}
		}
		if (deleted.size() > 1) {
			models.add(new DeleteManyModel<>(RecordDocuments.unchanged(deleted)));
		}
		else {
			deleted
				.forEach((key, version) -> models.add(new DeleteOneModel<>(RecordDocuments.unchanged(key, version))));
		}
		return models;
	}

	private static WriteModel<BsonDocument> model(Write write, String text, String newVersion, boolean asUpsert) {
		String version = write.version();
		// No document has the new version, so an insert cannot replace any document
		BsonDocument unchanged = RecordDocuments.unchanged(write.key(), (version != null) ? version : newVersion);
		BsonDocument document = RecordDocuments.id(write.key());
		document.putAll(RecordDocuments.fields(newVersion, text));
		if (version != null) {
			// An upsert would bring a deleted session back to life
			return new ReplaceOneModel<>(unchanged, document);
		}
		return asUpsert ? new ReplaceOneModel<>(unchanged, document, new ReplaceOptions().upsert(true))
				: new InsertOneModel<>(document);
	}

	Page list(String prefix, String after) {
		int last = prefix.length() - 1;
		String end = prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
		Map<String, Stored> found = new LinkedHashMap<>();
		this.records
			.find(this.session,
					Filters.and(Filters.gte("_id", prefix), Filters.gt("_id", after), Filters.lt("_id", end)))
			.projection(WITHOUT_TIME)
			.sort(ASCENDING)
			.limit(PAGE)
			.batchSize(PAGE + 1)
			.forEach((document) -> found.put(RecordDocuments.key(document), RecordDocuments.stored(document)));
		return new Page(found, found.size() == PAGE);
	}

	/** Returns the session to the driver, which takes no request. */
	void close() {
		this.session.close();
	}

}
