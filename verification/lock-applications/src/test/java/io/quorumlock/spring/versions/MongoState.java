package io.quorumlock.spring.versions;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import org.bson.BsonDocument;
import org.bson.Document;

/**
 * The {@link StoredState} of MongoDB, with one document in each line. The marker names
 * the UUID of its collection, so that a copy does not vote. A record has a placeholder
 * there, which stands for the collection into which the record is loaded.
 */
final class MongoState {

	static final String DATABASE = "locks";

	private static final String COLLECTION = "lock_records";

	private static final String ORIGIN = "<origin>";

	private MongoState() {
	}

	static String record(Store store) {
		try (MongoClient client = MongoClients.create(store.url())) {
			MongoDatabase database = client.getDatabase(DATABASE);
			StringBuilder lines = new StringBuilder();
			database.getCollection(COLLECTION)
				.find()
				.sort(Sorts.ascending("_id"))
				.forEach((document) -> lines.append(document.toJson()).append('\n'));
			return lines.toString().replace(origin(database), ORIGIN);
		}
	}

	static void load(Store store, String state) {
		try (MongoClient client = MongoClients.create(store.url())) {
			MongoDatabase database = client.getDatabase(DATABASE);
			database.createCollection(COLLECTION);
			database.getCollection(COLLECTION)
				.insertMany(state.replace(ORIGIN, origin(database)).lines().map(Document::parse).toList());
		}
	}

	private static String origin(MongoDatabase database) {
		BsonDocument collection = database.listCollections(BsonDocument.class)
			.filter(Filters.eq("name", COLLECTION))
			.first();
		return collection.getDocument("info").getBinary("uuid").asUuid().toString();
	}

}
