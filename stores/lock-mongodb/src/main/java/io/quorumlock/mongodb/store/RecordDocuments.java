package io.quorumlock.mongodb.store;

import java.util.List;
import java.util.Map;
import java.util.Set;

import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The document of a record, which has the key in {@code _id}, the version in {@code v}
 * and the text in {@code t}.
 */
final class RecordDocuments {

	static final Set<String> FIELDS = Set.of("_id", "v", "t");

	/** Matches the documents that are not records. */
	static final BsonDocument FOREIGN = BsonDocument
		.parse("{$nor: [{_id: {$type: 'string'}, v: {$type: 'string'}, t: {$type: 'string'}}]}");

	/** Stands for a document of the application. Nobody changes an unreadable record. */
	private static final Stored UNREADABLE = new Stored("", "");

	private RecordDocuments() {
	}

	static BsonDocument id(String key) {
		return new BsonDocument("_id", new BsonString(key));
	}

	/** Returns the filter for a record that has a version. */
	static BsonDocument unchanged(String key, String version) {
		return id(key).append("v", new BsonString(version));
	}

	/**
	 * Returns the filter for those of some records that still have their versions. An
	 * {@code $or} would take the server longer to plan than to run.
	 * @param versions the versions by their keys
	 */
	static BsonDocument unchanged(Map<String, String> versions) {
		BsonArray keys = new BsonArray();
		BsonArray expected = new BsonArray();
		versions.forEach((key, version) -> {
			keys.add(new BsonString(key));
			expected.add(new BsonString(version));
		});
		BsonDocument place = operator("$indexOfArray", literal(keys), new BsonString("$_id"));
		BsonDocument version = operator("$arrayElemAt", literal(expected), place);
		return new BsonDocument("_id", new BsonDocument("$in", keys)).append("$expr",
				operator("$eq", new BsonString("$v"), version));
	}

	static BsonDocument operator(String name, BsonValue... arguments) {
		return new BsonDocument(name, new BsonArray(List.of(arguments)));
	}

	static BsonDocument literal(BsonValue value) {
		return new BsonDocument("$literal", value);
	}

	static BsonDocument fields(String version, String text) {
		return new BsonDocument("v", new BsonString(version)).append("t", new BsonString(text));
	}

	static String key(BsonDocument document) {
		return document.getString("_id").getValue();
	}

	static Stored stored(BsonDocument document) {
		return (document.isString("v") && document.isString("t"))
				? new Stored(document.getString("v").getValue(), document.getString("t").getValue()) : UNREADABLE;
	}

	/** Returns whether a write replaces an existing document. */
	static boolean isReplacedBy(Write write) {
		return write.version() != null && write.text() != null;
	}

}
