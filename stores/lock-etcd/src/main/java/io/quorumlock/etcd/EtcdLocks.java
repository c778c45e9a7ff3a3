package io.quorumlock.etcd;

import io.quorumlock.assembly.LockAssembly;
import io.quorumlock.etcd.client.EtcdRecords;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordLockManagerFactory;

/**
 * Connects a lock manager to an etcd cluster, without Spring. For example, to let one
 * process at a time send invoices:
 *
 * <pre class="code">
 * try (QuorumLockManager locks = EtcdLocks.connect("billing", "http://etcd:2379")) {
 *     int sent = locks.execute(LeaseRequest.of("invoices"), (lease) -&gt; sendInvoices());
 * }</pre>
 * <p>
 * Connect once, share the lock manager between all threads, and close it when the program
 * ends. The members are URLs with the scheme {@code http} or {@code https}. To set a
 * user, the prefix, the certificates or the timeout, pass {@link EtcdSettings} instead of
 * the URLs.
 *
 * @since 0.4.0
 */
public final class EtcdLocks {

	private EtcdLocks() {
	}

	/**
	 * Connects with the default settings. A cluster that does not answer is tried again
	 * in the background.
	 * @param namespace the same for all instances of an application
	 * @param members the client URLs of the members of one cluster
	 * @return a lock manager, which closes its connections when it is closed
	 */
	public static QuorumLockManager connect(String namespace, String... members) {
		return connect(namespace, EtcdSettings.of(members));
	}

	/**
	 * Connects with a login, certificates or another prefix.
	 * @param namespace the same for all instances of an application
	 * @param etcd the settings of the connection
	 * @return a lock manager, which closes its connections when it is closed
	 */
	public static QuorumLockManager connect(String namespace, EtcdSettings etcd) {
		return connect(settings(namespace, LockAssembly.randomInstanceId()), etcd, RecordNodeSettings.defaults());
	}

	/**
	 * Connects with the given settings.
	 * @param settings the settings of the engine
	 * @param etcd the settings of the connection
	 * @param nodeSettings the settings of the node
	 * @return a lock manager, which closes its connections when it is closed
	 */
	public static QuorumLockManager connect(QuorumSettings settings, EtcdSettings etcd,
			RecordNodeSettings nodeSettings) {
		return RecordLockManagerFactory.connect("etcd", new EtcdRecords(etcd), settings, nodeSettings);
	}

	/**
	 * Returns the default settings of an engine on etcd.
	 * @param namespace the same for all instances of an application
	 * @param instanceId the public id of this instance
	 * @return the settings
	 */
	public static QuorumSettings settings(String namespace, String instanceId) {
		return LockAssembly.defaultsOnDisk(namespace, instanceId);
	}

}
