package io.quorumlock.benchmark.faults;

import io.quorumlock.benchmark.contestant.Contestant;
import io.quorumlock.benchmark.contestant.Contestant.Store;
import io.quorumlock.benchmark.contestant.Field;

/** What goes wrong after the holders have read, and before they write. */
enum Fault {

	PAUSE("Holder paused", """
			The holder's process is stopped for one and a half lease times.
			"""),

	KILL("Holder killed", """
			The holder's process is killed. A PostgreSQL advisory lock is free at once, because it ends with its
			connection. A lock with a lease, such as that of Quorum Lock, is free only when the lease has expired.
			"""),

	CUT("Connection silent", """
			All bytes between the holder and the store are lost until the holder has finished. Then its
			connections are reset, which frees an advisory lock sooner than TCP's keep-alive would. A holder of
			Quorum Lock that is cut off learns that it has lost the lock only when its lease ends.
			"""),

	RESET("Connection reset", """
			The holder's connections to the store are reset. After that, all bytes between the holder and the
			store are lost until the holder has finished.
			"""),

	RESTART("Store restarted", """
			Each server is killed, and started again at once with the data on its disk. Redis and PostgreSQL may
			have lost locks in a crash, so Quorum Lock grants no new locks during a short quarantine. The other
			libraries grant locks as soon as they have reconnected, even a lock that the store has forgotten and
			that is still held. A holder with an etcd lease is warned by a passing error, but keeps its lock.
			"""),

	FAILOVER("Lagging replica", """
			The replication is stopped before the holders ask for their locks. Once every holder has got its lock
			or has given up, the primary is killed, and the replica takes over under the same address. It knows
			none of the locks. Independent Redis servers and etcd have no such replica, and neither has PostgreSQL
			with synchronous replication.

			On Redis, Quorum Lock runs with `lock.replicas: 1` here, so it grants a lock only after the replica
			has confirmed it. Redisson waits for the replica too. Neither grants any lock while the replication is
			stopped. Their holders never get a lock, so only the five rivals make a deposit.

			In these rows, the longest time without new locks is therefore not the time that it takes to recover
			from a failover. Most of it lies before the failover, while the test keeps the replication stopped.
			The time after the failover is the rival's delay.
			"""),

	BACKUP("Backup", """
			The test backs up each store, with `pg_dump`, `redis-cli --rdb` and a snapshot of etcd.
			"""),

	CLOCK("Clock set forward", """
			The wall clock of each server jumps a minute ahead. The test cannot set the clock of etcd, which
			counts leases on a monotonic clock.
			"""),

	LONG_WORK("Long work", """
			Nothing goes wrong, but the work takes longer than the lease time.
			""");

	final String title;

	private final String description;

	Fault(String title, String description) {
		this.title = title;
		this.description = description;
	}

	/** Returns the paragraphs above the table of this fault. */
	String description(Field field) {
		if (field == Field.REDIS_AND_DATABASES) {
			return this.description;
		}
		return switch (this) {
			case KILL -> "The holder's process is killed.\n";
			case CUT -> "All bytes between the holder and the store are lost until the holder has finished.\n";
			case RESTART -> "Each server is killed, and started again at once with the data on its disk.\n";
			case BACKUP -> "A client reads all collections of MongoDB, and takes a snapshot of etcd.\n";
			case CLOCK -> "The wall clock of MongoDB jumps a minute ahead. On etcd, no library lets a lock expire by "
					+ "the server's\nwall clock.\n";
			default -> this.description;
		};
	}

	boolean appliesTo(Contestant contestant) {
		Store store = contestant.store();
		return (this == FAILOVER) ? store == Store.POSTGRES || store == Store.REDIS
				: this != CLOCK || store != Store.ETCD;
	}

}
