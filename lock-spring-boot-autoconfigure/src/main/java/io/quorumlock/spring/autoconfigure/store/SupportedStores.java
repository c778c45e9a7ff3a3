package io.quorumlock.spring.autoconfigure.store;

import io.quorumlock.jdbc.store.SupportedDatabases;

/** The advice for an application that has no store on which locks work. */
public final class SupportedStores {

	/**
	 * Lists the supported stores, and says how to run without locks. The text has no full
	 * stop at the end.
	 */
	public static final String ADVICE = "Locks work on Redis 6.2 or later, " + SupportedDatabases.NAMES
			+ ", and also on MongoDB and etcd. To keep them apart from the data of the application, list servers in "
			+ "'lock.nodes', such as 'redis://localhost:6379', or set 'lock.jdbc.url'. To keep them in the "
			+ "application's MongoDB, set 'lock.nodes=mongodb'. To run without locks, set 'lock.enabled=false'";

	private SupportedStores() {
	}

}
