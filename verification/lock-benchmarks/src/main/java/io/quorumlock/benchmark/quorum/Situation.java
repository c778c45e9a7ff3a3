package io.quorumlock.benchmark.quorum;

import java.time.Duration;
import java.util.Locale;

import io.quorumlock.benchmark.load.Network;
import io.quorumlock.testkit.RedisServer;

/** The nodes and the callers of one table. */
enum Situation {

	THREE_16("3 nodes, 16 threads", 3, 16), THREE("3 nodes, 1 thread", 3, 1),
	PAUSE("3 nodes, 1 thread that pauses", 3, 1), FIVE_16("5 nodes, 16 threads", 5, 16),
	FIVE("5 nodes, 1 thread", 5, 1), SLOW("1 of 3 nodes is slow, 1 thread", 3, 1),
	FROZEN("1 of 3 nodes is frozen, 1 thread", 3, 1), DEAD("1 of 3 nodes is dead, 1 thread", 3, 1),
	HAND_OVER("3 nodes, 2 instances that want the same lock", 3, 2),
	CROWD("5 nodes, 10 instances that want the same lock", 5, 10);

	private static final Duration SLOW_ROUND_TRIP = Duration.ofMillis(100);

	private final String title;

	private final int nodes;

	private final int threads;

	Situation(String title, int nodes, int threads) {
		this.title = title;
		this.nodes = nodes;
		this.threads = threads;
	}

	String id() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	String title() {
		return this.title;
	}

	int nodes() {
		return this.nodes;
	}

	int threads() {
		return this.threads;
	}

	/** Returns how long a thread rests between two calls. */
	Duration pause() {
		return Duration.ofMillis((this == PAUSE) ? 2 : 0);
	}

	/**
	 * Returns whether each thread is an instance of its own, and all want the same lock.
	 * Only a baseline can be compared then, because the bare Redlock cannot wait.
	 */
	boolean isContended() {
		return this == HAND_OVER || this == CROWD;
	}

	boolean hasFault() {
		return this == SLOW || this == FROZEN || this == DEAD;
	}

	/** Causes the fault, if there is one. */
	void strike(RedisServer server, Network network) {
		switch (this) {
			case SLOW -> network.slowDown(server.port(), SLOW_ROUND_TRIP);
			case FROZEN -> server.pause();
			case DEAD -> {
				server.kill();
				network.remove(server.port());
			}
			default -> {
			}
		}
	}

}
