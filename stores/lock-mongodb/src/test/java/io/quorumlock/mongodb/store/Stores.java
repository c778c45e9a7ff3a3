package io.quorumlock.mongodb.store;

import java.time.Duration;
import java.util.List;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.testkit.TestTimeouts;

/** Creates the stores of the tests. */
final class Stores {

	private Stores() {
	}

	static MongoClientSettings settings(String uri) {
		return MongoClientSettings.builder().applyConnectionString(new ConnectionString(uri)).build();
	}

	static MongoRecords of(String uri, String database) {
		return of(settings(uri), database, TestTimeouts.LIMIT);
	}

	static MongoRecords of(MongoClientSettings settings, String database, Duration timeout) {
		return new MongoRecords(settings, database, MongoRecords.DEFAULT_COLLECTION, timeout);
	}

	static MongoRecords opened(String uri, String database) {
		MongoRecords store = of(uri, database);
		store.open();
		return store;
	}

	/** Creates a record, and returns its version. */
	static String create(RecordStore store, String key) {
		return store.write(List.of(new Write(key, null, "text")), List.of()).versions().get(key);
	}

}
