package io.quorumlock.benchmark.transaction;

import java.util.List;

import io.quorumlock.benchmark.load.Keys;
import io.quorumlock.benchmark.load.Turns;

/** The calls that an application gets. */
enum Traffic {

	LOCAL("1 thread, %s, loopback", 1, false), LOCAL_16("16 threads, %s, loopback", 16, false),
	DISTANT("1 thread, %s, 1 ms round trip", 1, true), DISTANT_16("16 threads, %s, 1 ms round trip", 16, true),
	ONE_KEY("2 instances × 8 threads on one key, loopback", 16, false), WARM_UP("", Turns.WARM_UP_THREADS, false);

	/** The traffic of each table. */
	static final List<Traffic> TABLES = List.of(LOCAL, LOCAL_16, DISTANT, DISTANT_16, ONE_KEY);

	private final String title;

	private final int threads;

	private final boolean isDistant;

	Traffic(String title, int threads, boolean isDistant) {
		this.title = title;
		this.threads = threads;
		this.isDistant = isDistant;
	}

	String title(Keys keys) {
		return this.title.formatted(keys.title());
	}

	int threads() {
		return this.threads;
	}

	int instances() {
		return (this == ONE_KEY) ? 2 : 1;
	}

	boolean isDistant() {
		return this.isDistant;
	}

}
