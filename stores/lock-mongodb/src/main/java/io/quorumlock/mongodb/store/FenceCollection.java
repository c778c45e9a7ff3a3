package io.quorumlock.mongodb.store;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.Updates;
import io.quorumlock.log.Loggers;
import io.quorumlock.mongodb.store.MongoFence.Owner;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonType;
import org.bson.conversions.Bson;
import org.slf4j.Logger;

/**
 * Finds out whose the collection with the name of the fence collection is, and sets it up
 * only if it is the library's. The collection has no incarnation marker, so its contents
 * decide.
 */
final class FenceCollection {

	/** An update that changes no document, because it is never sent as an upsert. */
	static final Bson NO_CHANGE = Updates.setOnInsert("uses", 0);

	private static final Logger logger = Loggers.get(MongoFence.class);

	/**
	 * How long an unused slot is kept: far longer than a pause that a holder survives.
	 */
	private static final long RETENTION_SECONDS = TimeUnit.DAYS.toSeconds(7);

	/** The IDs of all slots lie in this range, so that the index finds other IDs. */
	private static final Bson FROM = Filters.gte("_id", new BsonDocument("lock", new BsonString("")));

	private static final Bson TO = Filters.lt("_id", new BsonDocument("lock!", new BsonString("")));

	private static final Bson SLOTS = Filters.and(FROM, TO, Filters.type("_id.slot", BsonType.INT32),
			Filters.type("token", BsonType.INT64), Filters.exists("uses"));

	private static final Bson OTHER_IDS = Filters.or(Filters.not(FROM), Filters.not(TO));

	private final MongoDatabase database;

	private final MongoCollection<BsonDocument> collection;

	FenceCollection(MongoDatabase database, MongoCollection<BsonDocument> collection) {
		this.database = database;
		this.collection = collection;
	}

	/** Creates the collection and its index, unless the application owns any part. */
	Owner prepare() {
		Owner owner = owner();
		if (owner == Owner.LIBRARY) {
			createIndex();
		}
		return owner;
	}

	private Owner owner() {
		// Slots come last, because another instance may write the first slot meanwhile
		boolean hasOtherIds = has(OTHER_IDS);
		boolean isUnused = !hasOtherIds && !has(Filters.empty()) && isSetUpForNothingElse();
		if (isUnused) {
			return Owner.LIBRARY;
		}
		if (!has(SLOTS)) {
			return Owner.APPLICATION;
		}
		return hasOtherIds ? Owner.BOTH : Owner.LIBRARY;
	}

	private boolean has(Bson documents) {
		// The fence itself needs no right to read, but an update counts what it matches
		return MongoFailures.unlessForbidden(
				() -> this.collection.find(documents).projection(Projections.include("_id")).first() != null,
				() -> this.collection.updateMany(documents, NO_CHANGE).getMatchedCount() > 0);
	}

	/** Judges a missing or empty collection, as far as the user may look at it. */
	private boolean isSetUpForNothingElse() {
		BsonDocument options = MongoFailures.unlessForbidden(this::options, BsonDocument::new);
		if (options.containsKey("viewOn") || options.containsKey("timeseries")) {
			return false;
		}
		List<BsonDocument> indexes = MongoFailures.unlessForbidden(this::indexes, List::of);
		if (indexes.stream().anyMatch(FenceCollection::isOwnIndex)) {
			return true;
		}
		return !options.containsKey("validator") && !options.containsKey("capped")
				&& indexes.stream().allMatch((index) -> index.getDocument("key").getFirstKey().equals("_id"));
	}

	private BsonDocument options() {
		BsonDocument found = this.database.listCollections(BsonDocument.class)
			.filter(Filters.eq("name", MongoFence.COLLECTION))
			.first();
		return (found != null) ? found.getDocument("options", new BsonDocument()) : new BsonDocument();
	}

	private static boolean isOwnIndex(BsonDocument index) {
		return index.getDocument("key").containsKey("usedAt")
				&& index.getNumber("expireAfterSeconds", new BsonInt32(0)).longValue() == RETENTION_SECONDS;
	}

	private void createIndex() {
		MongoFailures.unlessForbidden(
				() -> this.collection.createIndex(Indexes.ascending("usedAt"),
						new IndexOptions().expireAfter(RETENTION_SECONDS, TimeUnit.SECONDS)),
				this::checkWithoutCreating);
	}

	/** An administrator may have created the index. Returns whether it may exist. */
	private boolean checkWithoutCreating() {
		// The update matches nothing, and fails if the user may not write
		this.collection.updateOne(Filters.eq("_id", ""), NO_CHANGE);
		boolean mayExist = MongoFailures.unlessForbidden(this::hasExpiringIndex, () -> true);
		if (!mayExist) {
			logger.warn("Old documents are not removed from the collection '{}' in the database '{}', so it keeps "
					+ "growing. The user may not create the index that removes them. Grant the action 'createIndex' on "
					+ "the collection, and restart the application", MongoFence.COLLECTION, this.database.getName());
		}
		return mayExist;
	}

	private boolean hasExpiringIndex() {
		return indexes().stream().anyMatch((index) -> index.containsKey("expireAfterSeconds"));
	}

	private List<BsonDocument> indexes() {
		return this.collection.listIndexes(BsonDocument.class).into(new ArrayList<>());
	}

}
