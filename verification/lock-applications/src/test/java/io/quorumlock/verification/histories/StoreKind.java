package io.quorumlock.verification.histories;

import java.util.List;

/** The stores on which histories run, and the faults that each can suffer. */
enum StoreKind {

	REDIS, THREE_REDIS, FIVE_REDIS, SENTINEL, POSTGRESQL, MARIADB, MYSQL, MONGODB, ETCD;

	List<Action> faults() {
		return switch (this) {
			case REDIS, THREE_REDIS, FIVE_REDIS -> List.of(Action.FREEZE, Action.DROP_CONNECTIONS, Action.FLUSH_SCRIPTS,
					Action.CRASH, Action.CRASH_ALL, Action.LOSE_DATA, Action.LOSE_TAIL, Action.FLUSH);
			case SENTINEL -> List.of(Action.FAILOVER, Action.FREEZE, Action.DROP_CONNECTIONS, Action.FLUSH);
			case POSTGRESQL -> List.of(Action.CRASH, Action.DROP_CONNECTIONS, Action.FAILOVER);
			case MARIADB, MYSQL -> List.of(Action.CRASH);
			case MONGODB -> List.of(Action.FREEZE, Action.CRASH, Action.FAILOVER);
			case ETCD -> List.of(Action.FREEZE, Action.CRASH, Action.ISOLATE);
		};
	}

	/** Clients that ask the store for its addresses would go around a proxy. */
	boolean hasProxies() {
		return this != SENTINEL && this != MONGODB;
	}

	boolean isSupportedBy(String version) {
		return (this != MONGODB && this != ETCD) || !List.of("0.1", "0.2", "0.3").contains(version);
	}

}
