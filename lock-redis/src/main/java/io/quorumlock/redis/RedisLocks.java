package io.quorumlock.redis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;

import io.quorumlock.node.set.Member;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.redis.nodeset.NodeSetConflict;
import io.quorumlock.redis.server.LeaseScript;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.time.CallbackPool;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Connects a lock manager to independent Redis servers, without Spring. For example, to
 * let one process at a time send invoices:
 *
 * <pre class="code">
 * try (QuorumLockManager locks = RedisLocks.connect("redis://a", "redis://b", "redis://c")) {
 *     int sent = locks.execute(LeaseRequest.of("invoices"), (lease) -&gt; sendInvoices());
 * }</pre>
 */
public final class RedisLocks {

	private RedisLocks() {
	}

	/**
	 * Connects with the default settings. A server that does not answer is tried again in
	 * the background.
	 * @param uris one server, or an odd number of independent ones
	 * @return a lock manager, which closes the connections when it is closed
	 * @throws IllegalArgumentException if a URI is not that of one Redis server
	 */
	public static QuorumLockManager connect(String... uris) {
		return builder().nodes(uris).connect();
	}

	/**
	 * Starts with the default settings.
	 * @return a builder without nodes
	 */
	public static Builder builder() {
		return new Builder();
	}

	/**
	 * The settings of a lock manager.
	 */
	public static final class Builder {

		private final List<RedisAddress> nodes = new ArrayList<>();

		private String namespace = "application";

		private @Nullable QuorumSettings settings;

		private RedisNodeSettings nodeSettings = RedisNodeSettings.defaults();

		private NodeSetConflict onConflict = NodeSetConflict.REFUSE;

		private @Nullable Executor callbacks;

		private Builder() {
		}

		/**
		 * Adds servers.
		 * @param uris a URI for each, such as {@code redis://user:password@redis-1:6379}
		 * @return this builder
		 */
		public Builder nodes(String... uris) {
			for (String uri : uris) {
				this.nodes.add(RedisAddress.of(uri));
			}
			return this;
		}

		/**
		 * Adds a server.
		 * @param address its address
		 * @return this builder
		 */
		public Builder node(RedisAddress address) {
			this.nodes.add(address);
			return this;
		}

		/**
		 * Sets the namespace, which separates the locks of applications on the same
		 * servers; {@code application} by default.
		 * @param namespace the same for all instances of an application
		 * @return this builder
		 */
		public Builder namespace(String namespace) {
			this.namespace = namespace;
			return this;
		}

		/**
		 * Sets the settings of the engine, including the namespace.
		 * @param settings the settings, {@link QuorumSettings#defaults} by default
		 * @return this builder
		 */
		public Builder settings(QuorumSettings settings) {
			this.settings = settings;
			return this;
		}

		/**
		 * Sets the settings of each server.
		 * @param settings the settings, {@link RedisNodeSettings#defaults} by default
		 * @return this builder
		 */
		public Builder nodeSettings(RedisNodeSettings settings) {
			this.nodeSettings = settings;
			return this;
		}

		/**
		 * Sets what happens if another instance uses servers with which both could win a
		 * lock.
		 * @param onConflict the reaction, {@link NodeSetConflict#REFUSE} by default
		 * @return this builder
		 */
		public Builder onNodeSetConflict(NodeSetConflict onConflict) {
			this.onConflict = onConflict;
			return this;
		}

		/**
		 * Sets the executor that runs callbacks and completes stages.
		 * @param callbacks an executor, to be shut down by the caller; threads of the
		 * lock manager by default
		 * @return this builder
		 */
		public Builder callbacks(Executor callbacks) {
			this.callbacks = callbacks;
			return this;
		}

		/**
		 * Connects. Returns once each server has been tried; those that did not answer
		 * are tried again in the background.
		 * @return a lock manager, which closes the connections when it is closed
		 * @throws IllegalArgumentException if the settings do not fit together
		 */
		public QuorumLockManager connect() {
			QuorumSettings settings = (this.settings != null) ? this.settings : QuorumSettings.defaults(this.namespace,
					"instance-" + Entropy.system().id().substring(0, 8), QuorumSettings.majority(this.nodes.size()));
			RedisNodes connected = RedisNodes.connect(this.nodes, this.nodeSettings, guard(settings));
			CallbackPool own = new CallbackPool(RedisLocks::callbackThread);
			Runnable close = () -> {
				connected.close();
				own.shutdown();
			};
			try {
				return new QuorumLockManager(connected.all(), settings, Ticker.system(), connected.timers(),
						Entropy.system(), Objects.requireNonNullElse(this.callbacks, own))
					.onClose(close);
			}
			catch (RuntimeException ex) {
				close.run();
				throw ex;
			}
		}

		private NodeSetGuardSettings guard(QuorumSettings settings) {
			Duration longest = settings.restartGuard().isZero() ? settings.leaseTime() : settings.restartGuard();
			return NodeSetGuardSettings.of(Member.madeByHand(settings.namespace(), settings.instanceId(), longest),
					LeaseScript.format(this.nodeSettings.parts()), settings.quorum(),
					this.onConflict == NodeSetConflict.REFUSE);
		}

	}

	private static Thread callbackThread(Runnable task) {
		Thread thread = new Thread(task, "lock-callback");
		thread.setDaemon(true);
		return thread;
	}

}
