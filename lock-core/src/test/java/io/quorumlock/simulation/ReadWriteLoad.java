package io.quorumlock.simulation;

/** How the instances of a history use a read-write lock. */
public enum ReadWriteLoad {

	/** They do not use one. */
	NONE,

	/** Callers read and write at random, with all kinds of settings, and may give up. */
	MIXED,

	/** As {@link #MIXED}, but the first instance takes the name as a plain lock. */
	BESIDE_A_PLAIN_HOLDER,

	/** The readers of each instance always overlap, and one instance writes as well. */
	BUSY_READERS,

	/** As {@link #BUSY_READERS}, but the nodes do not count any instance as listening. */
	BUSY_READERS_WITHOUT_CHANNELS,

	/**
	 * Each instance always has a writer that holds or waits, and now and then a reader.
	 */
	LINE_OF_WRITERS,

	/** One reader never ends, and a writer gives up and tries again without a pause. */
	RETRYING_WRITER;

	/**
	 * Returns whether the load is heavy, and each call of its weaker side must succeed.
	 */
	boolean isAboutStarvation() {
		return this == BUSY_READERS || this == BUSY_READERS_WITHOUT_CHANNELS || hasBusyWriters();
	}

	boolean hasBusyWriters() {
		return this == LINE_OF_WRITERS || this == RETRYING_WRITER;
	}

}
