package io.quorumlock.integration;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.lettuce.core.RedisURI;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeHealth;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisAddress;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.redis.client.PatientNodes;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.status.NodeSyncStatus;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.time.Timers;

/**
 * All that one instance of a service has: a lock manager and an election, connected as in
 * production. A release returns once a quorum has confirmed it.
 */
final class Instance implements AutoCloseable {

	private final ExecutorService callbacks = Executors
		.newCachedThreadPool((task) -> new Thread(task, "lock-callbacks"));

	private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

	private final QuorumLockManager manager;

	private final ElectionRecord events = new ElectionRecord();

	private final QuorumLeaderElection election;

	private Instance(InstanceSettings settings, RedisNodeSettings nodeSettings) {
		RedisLocks.Builder locks = RedisLocks.builder()
			.settings(settings.quorum())
			.nodeSettings(nodeSettings)
			.callbacks(this::callBack);
		for (int i = 0; i < settings.uris().size(); i++) {
			locks.node(RedisAddress.of("node-" + (i + 1), RedisURI.create(settings.uris().get(i))));
		}
		this.manager = locks.connect();
		QuorumLockManager.internalsOf(this.manager).confirmReleases();
		this.election = new QuorumLeaderElection(this.manager, (role) -> settings.election(), this.events);
	}

	private void callBack(Runnable task) {
		CompletableFuture<Void> opened = this.gate;
		this.callbacks.execute(() -> {
			opened.join();
			task.run();
		});
	}

	static Instance start(String id, RedisQuorum quorum) {
		return start(InstanceSettings.of(id, quorum.uris()));
	}

	static Instance start(InstanceSettings settings) {
		return start(settings, PatientNodes.settings());
	}

	static Instance start(InstanceSettings settings, RedisNodeSettings nodeSettings) {
		Instance instance = new Instance(settings, nodeSettings);
		try {
			instance.awaitConnected();
			return instance;
		}
		catch (RuntimeException | Error ex) {
			instance.close();
			throw ex;
		}
	}

	void awaitConnected() {
		Await.until("all nodes are connected", () -> nodes().stream().allMatch(NodeHealth::up));
	}

	/**
	 * Waits until all nodes, and not just a quorum, have run what was sent to them. The
	 * first question may overtake a batch that is still being collected.
	 */
	void awaitAllAnswers() {
		awaitConnected();
		awaitConnected();
	}

	List<NodeHealth> nodes() {
		return this.manager.health().toCompletableFuture().join().nodes();
	}

	QuorumLockManager manager() {
		return this.manager;
	}

	/**
	 * Attempts once, from a place that cannot be interrupted.
	 */
	Optional<Lease> tryAcquire(LeaseRequest request) {
		try {
			return this.manager.tryAcquire(request);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	/** Waits for the lock, from a place that cannot be interrupted. */
	Lease acquire(LeaseRequest request) {
		try {
			return this.manager.acquire(request);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Attempts once, and returns whether a quorum granted the lock, which is released.
	 */
	boolean isGranted(LeaseRequest request) {
		try (Lease lease = tryAcquire(request).orElse(null)) {
			return lease != null;
		}
		catch (QuorumUnavailableException ex) {
			return false;
		}
	}

	QuorumLeaderElection election() {
		return this.election;
	}

	ElectionRecord events() {
		return this.events;
	}

	/**
	 * The engine's thread, to be held up by a test.
	 */
	Timers protocolThread() {
		return this.manager.engine().timers();
	}

	/**
	 * Lets callbacks wait, as if the executor they run on were busy.
	 */
	void holdUpCallbacks(CompletableFuture<Void> until) {
		this.gate = until;
	}

	/** Waits until the saved state has been copied, after which the instance is idle. */
	void awaitSync() {
		Await.sparinglyUntil("all nodes are in sync", () -> {
			this.manager.health().toCompletableFuture().join();
			return this.manager.engine().monitor().syncStatus().values().stream().allMatch(NodeSyncStatus::inSync);
		});
	}

	@Override
	public void close() {
		this.election.stop().toCompletableFuture().join();
		this.manager.close();
		this.callbacks.shutdown();
	}

}
