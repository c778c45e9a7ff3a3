package io.quorumlock.mongodb.store;

import java.util.ArrayList;
import java.util.concurrent.TimeUnit;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.time.Ticker;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;

/** Checks that the collection of the records is fit for locks. Not thread-safe. */
final class CollectionCheck {

	/** How often a router is asked whether somebody has sharded the collection. */
	private static final long SHARDING_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final MongoDatabase database;

	private final MongoCollection<BsonDocument> records;

	private final ClientSession session;

	private final boolean isBehindRouters;

	private long shardingDueAt = Ticker.system().nanos();

	CollectionCheck(MongoDatabase database, MongoCollection<BsonDocument> records, ClientSession session,
			boolean isBehindRouters) {
		this.database = database;
		this.records = records;
		this.session = session;
		this.isBehindRouters = isBehindRouters;
	}

	/**
	 * Checks the collection, and returns its UUID, which a restore from a dump changes.
	 * @return the UUID, or an empty string if the collection does not exist
	 */
	String uuid() {
		BsonDocument found = this.database.listCollections(this.session, BsonDocument.class)
			.filter(Filters.eq("name", name()))
			.first();
		if (found == null) {
			return "";
		}
		BsonDocument options = found.getDocument("options");
		// A collation can make different keys equal, and a cap deletes records
		if (!"collection".equals(found.getString("type").getValue()) || options.containsKey("collation")
				|| options.getBoolean("capped", BsonBoolean.FALSE).getValue()) {
			throw refusal("is capped, has a collation or is a view");
		}
		if (this.isBehindRouters && Ticker.system().nanos() - this.shardingDueAt >= 0) {
			requireUnsharded();
			this.shardingDueAt = Ticker.system().nanos() + SHARDING_NANOS;
		}
		return found.getDocument("info").getBinary("uuid").asUuid().toString();
	}

	/**
	 * Several shards neither read nor write in an order that ends with the incarnation
	 * marker.
	 */
	private void requireUnsharded() {
		BsonDocument statistics = this.database.runCommand(this.session,
				new BsonDocument("collStats", new BsonString(name())), BsonDocument.class);
		if (statistics.getBoolean("sharded", BsonBoolean.FALSE).getValue()) {
			throw refusal("is sharded, but locks need an unsharded collection");
		}
	}

	/** Requires that the collection has no documents or indexes of the application. */
	void requireOwn() {
		if (this.records.find(this.session, RecordDocuments.FOREIGN)
			.projection(Projections.include("_id"))
			.first() != null) {
			throw refusal("has documents that the lock library has not written, and is left as it is");
		}
		// Locks do not need the right to list indexes
		if (MongoFailures.unlessForbidden(this::hasForeignIndex, () -> false)) {
			throw refusal("has an index for other documents than those of locks, and is left as it is");
		}
	}

	private boolean hasForeignIndex() {
		return this.records.listIndexes(this.session, BsonDocument.class)
			.into(new ArrayList<>())
			.stream()
			.anyMatch((index) -> !RecordDocuments.FIELDS.containsAll(index.getDocument("key").keySet()));
	}

	private String name() {
		return this.records.getNamespace().getCollectionName();
	}

	private RecordStoreException refusal(String fault) {
		return MongoFailures.exception(MongoFailures.unfitCollection(name(), fault));
	}

}
