package io.quorumlock.jdbc;

import javax.sql.DataSource;

import io.quorumlock.assembly.LockAssembly;
import io.quorumlock.jdbc.node.JdbcLeaseNode;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Waits;

/**
 * Connects a lock manager to a database, without Spring. For example, to let one process
 * at a time send invoices:
 *
 * <pre class="code">
 * try (QuorumLockManager locks = JdbcLocks.connect("billing", dataSource)) {
 *     int sent = locks.execute(LeaseRequest.of("invoices"), (lease) -&gt; sendInvoices());
 * }</pre>
 * <p>
 * Connect once, share the lock manager between all threads, and close it when the program
 * ends. Do not pass a pool. The {@code DataSource} must open a new connection for each
 * call, as PostgreSQL's {@code PGSimpleDataSource} does. To switch the roll call off,
 * pass {@code JdbcNodeSettings.defaults().withRollCall(false)} to the {@code connect}
 * method that takes settings.
 */
public final class JdbcLocks {

	private JdbcLocks() {
	}

	/**
	 * Connects with the default settings. A database that does not answer is tried again
	 * in the background.
	 * @param namespace the same for all instances of an application
	 * @param dataSource opens connections of its own for each call; not a pool
	 * @return a lock manager, which closes its connections when it is closed
	 */
	public static QuorumLockManager connect(String namespace, DataSource dataSource) {
		return connect(settings(namespace, LockAssembly.randomInstanceId()), dataSource, JdbcNodeSettings.defaults());
	}

	/**
	 * Connects with the given settings.
	 * @param settings the settings of the engine
	 * @param dataSource opens connections of its own for each call; not a pool
	 * @param nodeSettings the settings of the node
	 * @return a lock manager, which closes its connections when it is closed
	 */
	public static QuorumLockManager connect(QuorumSettings settings, DataSource dataSource,
			JdbcNodeSettings nodeSettings) {
		// Use the tables at once: they count as new, and need no quarantine, only
		// until other instances are connected
		return new LockAssembly(settings).firstUse((manager) -> Waits.join(manager.health()))
			.onWorkerNode((guard, thread) -> new JdbcLeaseNode("database", dataSource, nodeSettings, guard,
					Ticker.system(), thread));
	}

	/**
	 * Returns the default settings of an engine on a database, which waits longer for an
	 * answer than on Redis.
	 * @param namespace the same for all instances of an application
	 * @param instanceId the public id of this instance
	 * @return the settings
	 */
	public static QuorumSettings settings(String namespace, String instanceId) {
		return LockAssembly.defaultsOnDisk(namespace, instanceId);
	}

}
