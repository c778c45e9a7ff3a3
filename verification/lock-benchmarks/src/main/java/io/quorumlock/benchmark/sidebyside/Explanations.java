package io.quorumlock.benchmark.sidebyside;

import io.quorumlock.benchmark.load.Turns;

/** The texts that explain the method, and the tables of the workloads. */
final class Explanations {

	static final String METHOD = """
			Each library acquires and releases locks in a loop, and does no work while it holds them. The
			libraries of a table run in JVMs of their own and take turns on the same servers, round after round.
			Compare figures only within a table. To measure one table again, add the option that stands above it
			to the command.

			""" + Turns.WARM_UP + """

			- A figure is the median of the rounds, with the smallest and the largest value in brackets.
			- **Locks per second** counts how often all threads together have acquired and released a lock.
			- **Median time** and **99th percentile** are the time that one thread needs to acquire and release a
			  lock.
			- **Relative to** divides the locks per second by those of another library in the same round.
			- With **new keys**, each lock has a key that was never used before, such as the id of a new order. The
			  thread that pauses has new keys too.
			- With **loopback**, the libraries connect directly to a server on the same machine. The ratios then
			  mostly show how quickly the machine wakes a thread, and can differ by a factor of two on another
			  machine.
			- With a **1 ms round trip**, a proxy delays the traffic as a network would. The number of round trips
			  then matters more than the machine.

			Quorum Lock releases a lock as a locked method does by default, which means that the caller does not
			wait for the store to confirm the release. The other libraries wait for that confirmation.
			""";

	private static final String FAR = """
			"Raw commands" is the least that a lock on Redis needs: `SET NX PX` to acquire it, and a script that
			compares and deletes to release it. It has no fencing token, no renewal and no waiting. Of the
			libraries, ShedLock does the least work. With five servers, a majority grants each lock, and Redisson
			uses its deprecated `RedissonRedLock`.
			""";

	private static final String PAUSE = """
			Few applications take locks in a tight loop. After a pause, the threads of a library have to be woken,
			and a release has no next request with which it could travel. **Processor time** is what all Java
			threads of the application use for one lock and its pause. It does not include the store.
			""";

	private static final String HOT = """
			If many threads of one instance want the same lock, Quorum Lock passes the lock from thread to thread
			within the instance, instead of calling Redis each time. ShedLock is missing because its callers
			cannot wait for a lock.
			""";

	private static final String PERMITS = """
			Three threads may hold the lock at a time. Quorum Lock passes a permit from thread to thread within an
			instance, as it does with an ordinary lock.
			""";

	private static final String READ_WRITE = """
			A writer holds the lock for 0.1 ms, and a reader releases it at once. The two times are those of the
			writers alone. Each round is four times as long as in the other tables, because writers are rare. With
			Quorum Lock, the readers of an instance share one grant of the store. Much of the difference to
			Redisson's `RReadWriteLock` arises because Redisson's writers wait for seconds while the readers keep
			overlapping, so that most of its threads stand still.
			""";

	private static final String HELD = """
			One instance holds 20,000 locks at once. Memory does not depend on the load of the machine, so there
			is only one round.
			""";

	private static final String DATABASE_FAR = """
			On a database, Quorum Lock combines the requests of concurrent callers into one SQL statement. Each of
			the other libraries has a pool with a connection for each thread. `pg_advisory_lock` is PostgreSQL's
			own lock, which occupies its connection while it is held.
			""";

	private static final String MONGODB = """
			On MongoDB and etcd, Quorum Lock changes a record of its own for each acquisition and each release.
			Both libraries on MongoDB wait for the journal, and in a replica set also for a majority of the
			members.
			""";

	private static final String ETCD = """
			jetcd uses etcd's own lock service. All its locks share one lease, so an acquisition and a release are
			one request each.
			""";

	private Explanations() {
	}

	/**
	 * Returns the paragraph above the table of a workload, or an empty string. What holds
	 * for several tables stands above the first of them.
	 */
	static String of(Workload workload) {
		return switch (workload) {
			case FAR -> FAR;
			case PAUSE -> PAUSE;
			case HOT -> HOT;
			case PERMITS -> PERMITS;
			case READ_WRITE -> READ_WRITE;
			case HELD -> HELD;
			case DATABASE_FAR -> DATABASE_FAR;
			case MONGODB -> MONGODB;
			case ETCD -> ETCD;
			default -> "";
		};
	}

}
