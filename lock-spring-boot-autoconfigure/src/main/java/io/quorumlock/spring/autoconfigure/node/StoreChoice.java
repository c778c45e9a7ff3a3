package io.quorumlock.spring.autoconfigure.node;

/** Why the locks are where they are. */
public enum StoreChoice {

	LISTED("'lock.nodes' says so"),

	CONNECTION_DETAILS("a bean with connection details says so"),

	REDIS("that is the Redis of the application. To keep them elsewhere, set 'lock.nodes', for its database to "
			+ "'datasource'"),

	DATABASE("the application has a DataSource and no Redis. To keep them elsewhere, set 'lock.nodes'");

	private final String reason;

	StoreChoice(String reason) {
		this.reason = reason;
	}

	String reason() {
		return this.reason;
	}

}
