package io.quorumlock.assembly;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.worker.WorkerNode;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.CallbackPool;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.DefaultTimes;
import io.quorumlock.time.EngineLoop;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * Builds a lock manager that owns its nodes and its threads. They are closed with the
 * lock manager, or at once if it cannot be built. A store only has to supply the nodes.
 */
public final class LockAssembly {

	private final QuorumSettings settings;

	private final RegisteredLockManager member;

	private @Nullable Executor callbacks;

	private Consumer<QuorumLockManager> firstUse = (manager) -> {
	};

	/** Begins to assemble one lock manager with the given settings. */
	public LockAssembly(QuorumSettings settings) {
		Duration longestLease = settings.restartGuard().isZero() ? settings.leaseTime() : settings.restartGuard();
		this.settings = settings;
		this.member = RegisteredLockManager.madeByHand(settings.namespace(), settings.instanceId(), longestLease);
	}

	/**
	 * Returns the default settings for a single store that writes to a disk. They differ
	 * from {@link QuorumSettings#defaults} only in their longer node timeouts.
	 */
	public static QuorumSettings defaultsOnDisk(String namespace, String instanceId) {
		QuorumSettings usual = QuorumSettings.defaults(namespace, instanceId, 1);
		return new QuorumSettings(namespace, instanceId, usual.quorum(), usual.leaseTime(), usual.waitTime(),
				usual.maxHold(), DefaultTimes.NODE_TIMEOUT_ON_DISK, usual.drift(), usual.retry(), usual.restartGuard())
			.withStoreTimeout(usual.storeTimeout());
	}

	/** Returns an id for an instance that was not given one. */
	public static String randomInstanceId() {
		return "instance-" + Entropy.system().id().substring(0, 8);
	}

	/** Returns the member under which the nodes register the lock manager. */
	public RegisteredLockManager member() {
		return this.member;
	}

	/**
	 * Sets the executor for callbacks, which the caller has to shut down. With
	 * {@code null}, the lock manager uses its own threads.
	 */
	public LockAssembly callbacks(@Nullable Executor callbacks) {
		this.callbacks = callbacks;
		return this;
	}

	/** Sets a step that runs as soon as the lock manager exists. */
	public LockAssembly firstUse(Consumer<QuorumLockManager> step) {
		this.firstUse = step;
		return this;
	}

	/**
	 * Builds a lock manager on a single node whose driver blocks, after one attempt to
	 * connect.
	 * @param newNode creates the node from its guard and the engine's thread, without
	 * starting it
	 */
	public QuorumLockManager onWorkerNode(BiFunction<NodeSetGuard, Timers, WorkerNode<?>> newNode) {
		EngineLoop thread = new EngineLoop();
		NodeSetGuard guard = new NodeSetGuard(WorkerNode.guardSettings(this.member, true), thread);
		WorkerNode<?> node = newNode.apply(guard, thread);
		Runnable close = () -> {
			node.close();
			thread.close();
		};
		closingOnFailure(close, () -> Waits.join(node.start()));
		return onNodes(List.of(node), thread, close);
	}

	/**
	 * Builds a lock manager on nodes that have made their first attempt to connect.
	 * @param thread the engine's thread, which the nodes use too
	 * @param closeNodes closes the nodes and the engine's thread
	 */
	public QuorumLockManager onNodes(List<? extends LeaseNode> nodes, Timers thread, Runnable closeNodes) {
		CallbackPool ownCallbacks = new CallbackPool(DaemonThreads.named("lock-callback"));
		Runnable close = () -> {
			closeNodes.run();
			ownCallbacks.shutdown();
		};
		return closingOnFailure(close, () -> {
			QuorumLockManager manager = new QuorumLockManager(nodes, this.settings, Ticker.system(), thread,
					Entropy.system(), Objects.requireNonNullElse(this.callbacks, ownCallbacks));
			this.firstUse.accept(manager);
			// Until this instance has a membership view, its leases would be short
			Waits.join(manager.engine().rollCall().introduction());
			QuorumLockManager.internalsOf(manager).onClose(close);
			return manager;
		});
	}

	private static <T> T closingOnFailure(Runnable close, Supplier<T> step) {
		try {
			return step.get();
		}
		catch (RuntimeException | Error ex) {
			close.run();
			throw ex;
		}
	}

}
