package io.quorumlock.mongodb.store;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import com.mongodb.WriteConcern;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.ExpectedMarker;
import io.quorumlock.records.node.RecordStore.Write;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * One {@code update} command that writes names and then confirms the incarnation marker.
 * It needs MongoDB 6.0.
 * <p>
 * The server compares the UUID of the collection for each statement, and the last
 * statement matches the marker without changing it. The statements run in order. None of
 * them fails if its record has changed, so a conflict does not hold up the others.
 */
final class ConfirmingUpdate {

	private final List<Write> writes;

	private final String version;

	/**
	 * Creates the update.
	 * @param writes writes that delete nothing
	 * @param version the version that the records get
	 */
	ConfirmingUpdate(List<Write> writes, String version) {
		this.writes = writes;
		this.version = version;
	}

	BsonDocument command(String collection, ExpectedMarker marker, WriteConcern concern) {
		BsonArray statements = new BsonArray(this.writes.size() + 1);
		this.writes.forEach((write) -> statements.add(statement(write)));
		statements.add(new BsonDocument("q", RecordDocuments.unchanged(RecordStore.MARKER, marker.version()))
			.append("u", new BsonDocument("$setOnInsert", RecordDocuments.fields("", ""))));
		return new BsonDocument("update", new BsonString(collection)).append("updates", statements)
			.append("ordered", BsonBoolean.TRUE)
			.append("collectionUUID", new BsonBinary(UUID.fromString(marker.origin())))
			.append("writeConcern", concern.asDocument());
	}

	private BsonDocument statement(Write write) {
		BsonDocument fields = RecordDocuments.fields(this.version, Objects.requireNonNull(write.text()));
		BsonDocument statement = new BsonDocument("q", RecordDocuments.id(write.key()));
		String former = write.version();
		if (former == null) {
			return statement.append("u", new BsonDocument("$setOnInsert", fields)).append("upsert", BsonBoolean.TRUE);
		}
		// The server would have to plan a query that also names the version. Comparing it
		// in a pipeline saves a third of the time
		BsonDocument isUnchanged = RecordDocuments.operator("$eq", new BsonString("$v"),
				RecordDocuments.literal(new BsonString(former)));
		BsonDocument next = RecordDocuments.operator("$cond", isUnchanged, RecordDocuments.literal(fields),
				new BsonString("$$ROOT"));
		return statement.append("u", new BsonArray(List.of(new BsonDocument("$replaceWith", next))));
	}

	/**
	 * Returns the new versions of the records that an answer shows to have been written.
	 * It names the inserts, but only counts the replacements.
	 */
	Map<String, String> versions(BsonDocument answer) {
		Map<String, String> versions = new HashMap<>();
		for (BsonValue inserted : answer.getArray("upserted", new BsonArray())) {
			versions.put(this.writes.get(inserted.asDocument().getNumber("index").intValue()).key(), this.version);
		}
		List<Write> replacements = this.writes.stream().filter(RecordDocuments::isReplacedBy).toList();
		if (answer.getNumber("nModified").intValue() == replacements.size()) {
			replacements.forEach((write) -> versions.put(write.key(), this.version));
		}
		return versions;
	}

	/** Returns whether each statement has found its record, including the marker. */
	boolean confirmsMarker(BsonDocument answer) {
		// An insert is counted whether it was made or has found its record
		return answer.getNumber("n").intValue() == this.writes.size() + 1;
	}

}
