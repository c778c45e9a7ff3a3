package io.quorumlock.verification.operations;

import io.quorumlock.quorum.QuorumLockManager;

/**
 * A server of its own that is filled with names directly, which is much faster than
 * taking the locks. The unused names sort behind the items.
 */
interface FilledStore extends AutoCloseable {

	String NAMESPACE = "shop";

	/** Begins the names that have saved state, as the items of a job have. */
	String ITEMS = NAMESPACE + "/item/";

	/** Begins the names that the cleanup should remove. */
	String UNUSED = NAMESPACE + "/order/";

	/** Stands for what a job saves for an item. */
	String TEXT = "1-1798000000000-1798000000123-ok-0-instance-1";

	/** Until when the items are kept, which is the year 2100 in milliseconds. */
	long KEPT_UNTIL = 4_102_444_800_000L;

	/** Starts a server, on which an instance has run. */
	static FilledStore start(String product) {
		FilledStore store = switch (product) {
			case "postgresql", "mariadb", "h2" -> new FilledDatabase(product);
			case "mongodb", "etcd" -> new FilledRecords(product);
			default -> throw new IllegalArgumentException("Unknown store: " + product);
		};
		try (QuorumLockManager first = store.connect()) {
			first.health().toCompletableFuture().join();
		}
		return store;
	}

	/** Starts an instance with the default settings. */
	QuorumLockManager connect();

	/** Adds items with the numbers from {@code from}, and below {@code to}. */
	void addItems(int from, int to);

	void addUnused(int count);

	long countUnused();

	@Override
	void close();

}
