package io.quorumlock.chaos;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;

import io.quorumlock.election.campaign.QuorumLeaderElection;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;

/**
 * A lock manager and an election, connected as in production, and what uses them.
 */
@RealTime
final class ClientWork {

	private final QuorumLockManager manager;

	private final QuorumLeaderElection election;

	private final List<Thread> workers = new ArrayList<>();

	private final CountDownLatch stop = new CountDownLatch(1);

	private volatile String failure = "";

	ClientWork(String id, List<String> uris, String registerHost, int registerPort, long seed, Stumble stumble)
			throws IOException {
		this.manager = RedisLocks.builder()
			.nodes(uris.toArray(new String[0]))
			.settings(ChaosSettings.quorum(id, uris.size()))
			.nodeSettings(ChaosSettings.node())
			.connect();
		for (int i = 0; i < ChaosSettings.WORKERS; i++) {
			// Told apart from those of a process that was killed
			String worker = id + "-" + ProcessHandle.current().pid() + "-" + i;
			RegisterClient register = new RegisterClient(registerHost, registerPort);
			ClientWorker work = new ClientWorker(id, worker, this.manager, register, stumble, this.stop, seed + i);
			start(worker, register, work::run);
		}
		this.election = new QuorumLeaderElection(this.manager, (role) -> ChaosSettings.role(), (event) -> {
		});
		RegisterClient register = new RegisterClient(registerHost, registerPort);
		start(id + "-leader", register, new ClientLeader(id, this.election, register, this.stop, seed)::run);
	}

	private void start(String name, RegisterClient register, Work work) {
		Thread thread = new Thread(() -> run(work, register), name);
		this.workers.add(thread);
		thread.start();
	}

	private void run(Work work, RegisterClient register) {
		try (register) {
			work.run();
		}
		catch (IOException | InterruptedException | RuntimeException ex) {
			this.failure = ex.toString();
		}
	}

	/**
	 * Lets the workers finish what they do and releases all.
	 * @throws IllegalStateException if something went wrong, now or before
	 */
	void stop() throws InterruptedException {
		this.stop.countDown();
		for (Thread worker : this.workers) {
			worker.join(TestTimeouts.MILLIS);
			if (worker.isAlive()) {
				throw new IllegalStateException(
						worker.getName() + " hangs in " + Arrays.toString(worker.getStackTrace()));
			}
		}
		this.election.stop().toCompletableFuture().join();
		this.manager.close();
		if (!this.failure.isEmpty()) {
			throw new IllegalStateException(this.failure);
		}
	}

	@FunctionalInterface
	private interface Work {

		void run() throws IOException, InterruptedException;

	}

}
