package io.quorumlock.verification.operations;

import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import io.quorumlock.etcd.EtcdLocks;
import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.etcd.client.EtcdRecords;
import io.quorumlock.mongodb.MongoLocks;
import io.quorumlock.mongodb.store.MongoRecords;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Page;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.TestTimeouts;

/** A {@link FilledStore} in MongoDB or etcd. */
final class FilledRecords implements FilledStore {

	/** Begins the key of a name. */
	private static final String NAMES = "n";

	private final Runnable stop;

	private final Supplier<QuorumLockManager> instances;

	private final RecordStore store;

	FilledRecords(String product) {
		if (product.equals("etcd")) {
			EtcdServer server = EtcdServer.start();
			EtcdSettings settings = EtcdSettings.of(server.uri().toString());
			this.stop = server::close;
			this.instances = () -> EtcdLocks.connect(NAMESPACE, settings);
			// Holds at any speed: this is the limit of every test
			this.store = new EtcdRecords(settings.withTimeout(TestTimeouts.LIMIT));
		}
		else {
			MongoServer server = MongoServer.start();
			String uri = "mongodb://" + server.address() + "/" + NAMESPACE;
			this.stop = server::close;
			this.instances = () -> MongoLocks.connect(NAMESPACE, uri);
			this.store = new MongoRecords(
					MongoClientSettings.builder().applyConnectionString(new ConnectionString(uri)).build(), NAMESPACE,
					MongoRecords.DEFAULT_COLLECTION, TestTimeouts.LIMIT);
		}
		this.store.open();
	}

	@Override
	public QuorumLockManager connect() {
		return this.instances.get();
	}

	@Override
	public void addItems(int from, int to) {
		add(ITEMS, from, to, "v1  1 1 0 0 0 1 item 1 1 " + TEXT + " " + KEPT_UNTIL);
	}

	@Override
	public void addUnused(int count) {
		add(UNUSED, 0, count, "v1  1 1 0 0 0 0");
	}

	private void add(String prefix, int from, int to, String text) {
		for (int first = from; first < to; first += this.store.maxKeys()) {
			this.store.write(IntStream.range(first, Math.min(to, first + this.store.maxKeys()))
				.mapToObj((i) -> new Write(NAMES + prefix + (100_000_000 + i), null, text))
				.toList(), List.of());
		}
	}

	@Override
	public long countUnused() {
		Page page = this.store.list(NAMES + UNUSED, "");
		long count = page.records().size();
		while (page.hasMore()) {
			page = this.store.list(NAMES + UNUSED, Collections.max(page.records().keySet()));
			count += page.records().size();
		}
		return count;
	}

	@Override
	public void close() {
		this.store.close();
		this.stop.run();
	}

}
