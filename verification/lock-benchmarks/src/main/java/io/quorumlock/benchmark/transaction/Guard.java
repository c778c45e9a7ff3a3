package io.quorumlock.benchmark.transaction;

import java.util.List;

import io.quorumlock.benchmark.load.Store;

/** What keeps two calls for the same account apart. */
enum Guard {

	NONE("No lock"), ROW("Row lock"), ADVISORY("`pg_advisory_xact_lock`"), FENCED("Quorum Lock"),
	UNFENCED("Quorum Lock without fencing"), SHEDLOCK("ShedLock"), REDISSON("Redisson"),
	SPRING_INTEGRATION("Spring Integration");

	private final String title;

	Guard(String title) {
		this.title = title;
	}

	String title() {
		return this.title;
	}

	boolean isQuorumLock() {
		return this == FENCED || this == UNFENCED;
	}

	/** Returns the guards that can be measured with the locks in a store. */
	static List<Guard> of(Store store, Traffic traffic) {
		List<Guard> all = switch (store) {
			case POSTGRESQL -> List.of(NONE, ROW, ADVISORY, FENCED, SHEDLOCK, SPRING_INTEGRATION);
			case MARIADB, MYSQL -> List.of(NONE, ROW, FENCED, SHEDLOCK, SPRING_INTEGRATION);
			case REDIS -> List.of(NONE, FENCED, UNFENCED, SHEDLOCK, SPRING_INTEGRATION, REDISSON);
			default -> throw new IllegalArgumentException("Transactions are not measured with " + store);
		};
		// Without a lock updates would be lost, and the callers of ShedLock cannot wait
		return all.stream()
			.filter((guard) -> traffic != Traffic.ONE_KEY || (guard != NONE && guard != SHEDLOCK))
			.toList();
	}

}
