package io.quorumlock.spring.autoconfigure.store;

/**
 * The reasons for which a store keeps the locks, in the order of preference. If several
 * stores have a reason, the store with the earliest reason is chosen.
 * <p>
 * Add the reason for a new store directly before {@link #LAST_RESORT}. In any earlier
 * place, an upgrade would move the locks of existing applications.
 */
public enum StoreReason {

	/** The store is listed in {@code lock.nodes}. */
	LISTED("'lock.nodes' says so"),

	/** A database is set apart for locks. */
	JDBC_URL("'lock.jdbc.url' says so"),

	/** A bean or Docker Compose names Redis servers for locks. */
	CONNECTION_DETAILS("a bean with connection details says so"),

	/** The application has Redis. */
	REDIS("that is the Redis of the application. To keep them elsewhere, set "
			+ "'lock.nodes'; the value 'datasource' stands for the application's database"),

	/** The application has a {@code DataSource}. */
	DATA_SOURCE("the application has a DataSource and no Redis. To keep them elsewhere, set 'lock.nodes'"),

	/** The application has an R2DBC database. */
	R2DBC("that is the R2DBC database of the application, which has no Redis. To keep them elsewhere, set "
			+ "'lock.nodes' or 'lock.jdbc.url'"),

	/** The application has MongoDB. */
	MONGODB("the application has MongoDB, and neither Redis nor a DataSource. To keep them elsewhere, set "
			+ "'lock.nodes'"),

	/** Nothing speaks for any other store. */
	LAST_RESORT("the application has no other store. To keep them elsewhere, set 'lock.nodes'");

	private final String text;

	StoreReason(String text) {
		this.text = text;
	}

	/** Returns the words after "because" in the "Locks:" line at startup. */
	String text() {
		return this.text;
	}

	/**
	 * Returns whether the library has chosen the store by itself. Such a choice fails the
	 * startup if other instances use a different store.
	 */
	boolean isImplicit() {
		return this != LISTED && this != CONNECTION_DETAILS;
	}

}
