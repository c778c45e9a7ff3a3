package io.quorumlock.benchmark.faults;

import io.quorumlock.benchmark.contestant.Contestant;
import io.quorumlock.benchmark.contestant.Contestant.Store;
import io.quorumlock.benchmark.contestant.Field;

/** What goes wrong after the holders have read, and before they write. */
enum Fault {

	PAUSE("Holder paused", "The holder's process is stopped for one and a half lease times."),

	KILL("Holder killed", "The holder's process is killed."),

	CUT("Connection silent", "All bytes between the holder and the store are lost until the holder has finished. "
			+ "Then its connections are reset, which frees an advisory lock sooner than TCP's keep-alive would."),

	RESET("Connection reset", "The same, after its connections were reset."),

	RESTART("Store restarted",
			"Each server is killed, and started again at once with the data on its disk. "
					+ "The holder in etcd is told of a passing error, and keeps its lock."),

	FAILOVER("Lagging replica",
			"The replica gets nothing from before the holders ask, and takes over under the same "
					+ "address. Who waits for it has no holder. Independent nodes and etcd have no such replica, and "
					+ "neither has PostgreSQL with synchronous replication."),

	BACKUP("Backup", "`pg_dump`, `redis-cli --rdb`, and a snapshot of etcd."),

	CLOCK("Clock stepped",
			"The wall clock of each server jumps a minute ahead. That of etcd cannot be set here; it "
					+ "counts leases on a monotonic clock."),

	LONG_WORK("Long work", "Nothing goes wrong, but the work takes longer than the lease.");

	final String title;

	private final String description;

	Fault(String title, String description) {
		this.title = title;
		this.description = description;
	}

	String description(Field field) {
		if (field == Field.REDIS_AND_DATABASES) {
			return this.description;
		}
		return switch (this) {
			case CUT -> "All bytes between the holder and the store are lost until the holder has finished.";
			case RESTART -> "Each server is killed, and started again at once with the data on its disk.";
			case BACKUP -> "A client reads all collections of MongoDB, and takes a snapshot of etcd.";
			case CLOCK -> "The wall clock of MongoDB jumps a minute ahead. On etcd, no contestant lets a lock expire "
					+ "by the server's wall clock.";
			default -> this.description;
		};
	}

	boolean appliesTo(Contestant contestant) {
		Store store = contestant.store();
		return (this == FAILOVER) ? store == Store.POSTGRES || store == Store.REDIS
				: this != CLOCK || store != Store.ETCD;
	}

}
