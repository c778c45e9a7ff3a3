package io.quorumlock.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

import io.quorumlock.assembly.LockAssembly;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.client.RedisNodes;
import io.quorumlock.redis.nodeset.NodeSetConflict;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import org.jspecify.annotations.Nullable;

/**
 * Connects a lock manager to independent Redis servers, without Spring. For example, to
 * let one process at a time send invoices:
 *
 * <pre class="code">
 * try (QuorumLockManager locks = RedisLocks.connect("redis://a", "redis://b", "redis://c")) {
 *     int sent = locks.execute(LeaseRequest.of("invoices"), (lease) -&gt; sendInvoices());
 * }</pre>
 * <p>
 * Connect once, share the lock manager between all threads, and close it when the program
 * ends. Use {@link #builder()} to set a namespace, certificates and all other settings.
 */
public final class RedisLocks {

	private RedisLocks() {
	}

	/**
	 * Connects to Redis with the default settings. A server that does not answer is tried
	 * again in the background.
	 * @param uris the URI of one server, or the URIs of an odd number of independent
	 * servers
	 * @return a lock manager, which closes the connections when it is closed
	 * @throws IllegalArgumentException if a string is not the URI of a single Redis
	 * server
	 */
	public static QuorumLockManager connect(String... uris) {
		return builder().nodes(uris).connect();
	}

	/**
	 * Returns a builder with the default settings.
	 * @return a builder to which no server has been added yet
	 */
	public static Builder builder() {
		return new Builder();
	}

	/** A builder for a lock manager that keeps its locks in Redis. */
	public static final class Builder {

		private final List<RedisAddress> nodes = new ArrayList<>();

		private String namespace = "application";

		private @Nullable QuorumSettings settings;

		private RedisNodeSettings nodeSettings = RedisNodeSettings.defaults();

		private @Nullable Boolean rollCall;

		private NodeSetConflict onConflict = NodeSetConflict.REFUSE;

		private @Nullable Executor callbacks;

		private Builder() {
		}

		/**
		 * Adds Redis servers. With several servers, a majority of them must grant each
		 * lock.
		 * @param uris one URI for each server, such as
		 * {@code redis://user:password@redis-1:6379}
		 * @return this builder
		 */
		public Builder nodes(String... uris) {
			for (String uri : uris) {
				this.nodes.add(RedisAddress.of(uri));
			}
			return this;
		}

		/**
		 * Adds a Redis server.
		 * @param address the address of the server
		 * @return this builder
		 */
		public Builder node(RedisAddress address) {
			this.nodes.add(address);
			return this;
		}

		/**
		 * Sets the namespace, which separates the locks of applications that share the
		 * same servers. The default is {@code application}.
		 * @param namespace the namespace, which must be the same for all instances of an
		 * application
		 * @return this builder
		 */
		public Builder namespace(String namespace) {
			this.namespace = namespace;
			return this;
		}

		/**
		 * Sets the settings of the lock manager, such as the lease time. They include a
		 * namespace, which takes precedence over {@link #namespace(String)}.
		 * @param settings the settings. The default is {@link QuorumSettings#defaults}
		 * @return this builder
		 */
		public Builder settings(QuorumSettings settings) {
			this.settings = settings;
			return this;
		}

		/**
		 * Sets the settings for the connection to each server.
		 * @param settings the settings. The default is {@link RedisNodeSettings#defaults}
		 * @return this builder
		 */
		public Builder nodeSettings(RedisNodeSettings settings) {
			this.nodeSettings = settings;
			return this;
		}

		/**
		 * Sets whether this instance takes part in the roll call, which ends the
		 * quarantine of a restarted server as soon as all instances have registered their
		 * locks again. This takes precedence over {@link RedisNodeSettings#rollCall()}.
		 * @param rollCall whether to take part. The default is {@code true}
		 * @return this builder
		 */
		public Builder rollCall(boolean rollCall) {
			this.rollCall = rollCall;
			return this;
		}

		/**
		 * Sets what happens if another instance uses such different servers that both
		 * instances could acquire the same lock.
		 * @param onConflict the reaction. The default is {@link NodeSetConflict#REFUSE}
		 * @return this builder
		 */
		public Builder onNodeSetConflict(NodeSetConflict onConflict) {
			this.onConflict = onConflict;
			return this;
		}

		/**
		 * Sets the executor that runs callbacks and completes the stages of asynchronous
		 * methods. By default, the lock manager uses its own threads.
		 * @param callbacks the executor, which the caller has to shut down
		 * @return this builder
		 */
		public Builder callbacks(Executor callbacks) {
			this.callbacks = callbacks;
			return this;
		}

		/**
		 * Connects to the servers, and creates the lock manager. This method returns
		 * after one attempt for each server. A server that did not answer is tried again
		 * in the background. The method also waits briefly for the running instances to
		 * admit this one in the roll call, so that the first lease has its full time.
		 * @return a lock manager, which closes the connections when it is closed
		 * @throws IllegalArgumentException if the settings contradict each other
		 */
		public QuorumLockManager connect() {
			QuorumSettings settings = (this.settings != null) ? this.settings : QuorumSettings.defaults(this.namespace,
					LockAssembly.randomInstanceId(), QuorumSettings.majority(this.nodes.size()));
			RedisNodeSettings nodeSettings = (this.rollCall != null) ? this.nodeSettings.withRollCall(this.rollCall)
					: this.nodeSettings;
			LockAssembly assembly = new LockAssembly(settings).callbacks(this.callbacks);
			NodeSetGuardSettings guard = NodeSetGuardSettings.of(assembly.member(),
					LeaseScript.format(nodeSettings.parts()), settings.quorum(),
					this.onConflict == NodeSetConflict.REFUSE);
			RedisNodes connected = RedisNodes.connect(this.nodes, nodeSettings, guard);
			connected.guard().started();
			return assembly.onNodes(connected.all(), connected.timers(), connected::close);
		}

	}

}
