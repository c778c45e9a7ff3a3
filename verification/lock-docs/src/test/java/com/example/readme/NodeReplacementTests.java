package com.example.readme;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.job.Jobs;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs two instances of the README's service under load, with the README's times. By the
 * steps of the guide, its three nodes grow to five, the first three are replaced, and all
 * are restarted without persistence. Each step waits only for the health endpoint.
 */
@RealTime
@OpenEnded
class NodeReplacementTests {

	private static final int CHECKPOINTS = 200;

	@AutoClose
	private final RedisQuorum redis = RedisQuorum.start(8);

	private final Books.Journal journal = new Books.Journal();

	private final List<Instance> instances = new ArrayList<>();

	@TempDir
	private Path folder;

	private int started;

	@AfterEach
	void stop() {
		this.instances.forEach(Instance::stop);
	}

	@Test
	void nothingIsLostWhileAllNodesAreReplacedAndEmptied() throws Exception {
		this.redis.servers().forEach(RedisServer::letVoteWithRollCall);
		Files.writeString(this.folder.resolve("shop.yml"), Readme.block("yaml", this.redis));
		this.instances.add(new Instance());
		this.instances.add(new Instance());
		awaitHealth();
		long pausedRuns = saveState();

		deploy(0, 4);
		deploy(0, 3);
		for (int replaced = 0; replaced < 3; replaced++) {
			deploy(replaced, 4);
			deploy(replaced + 1, 3);
			this.redis.server(replaced).kill();
		}
		for (RedisServer server : this.redis.servers().subList(3, 8)) {
			server.restart();
			awaitHealth();
		}
		// New instances know only what the nodes tell them
		deploy(3, 3);
		int runs = this.journal.frequentRuns.size();
		Await.until("the new instances run jobs", () -> this.journal.frequentRuns.size() > runs + 2);
		for (int i = 0; i < CHECKPOINTS; i++) {
			try (Lease lease = lock(LeaseRequest.of("import", "" + i))) {
				assertThat(lease.checkpoint("page").read()).map(Checkpoint.Saved::text).contains("page " + i);
			}
		}
		stop();

		System.out.printf("%d updates, %d failed calls, %d runs of the frequent job%n", this.journal.updates.get(),
				this.journal.failedCalls.size(), this.journal.frequentRuns.size());
		assertThat(this.journal.balance).hasValue(this.journal.updates.get());
		assertThat(List.copyOf(this.journal.tokens)).isSorted().hasSameSizeAs(Set.copyOf(this.journal.tokens));
		assertThat(this.journal.frequentRuns).doesNotHaveDuplicates();
		assertThat(this.journal.dailyRuns).hasValue(1);
		assertThat(this.journal.pausedRuns).hasValue(pausedRuns);
		assertThat(this.journal.failedCalls).isEmpty();
	}

	/** Returns how often the paused job has run before its pause. */
	private long saveState() throws InterruptedException {
		for (int i = 0; i < CHECKPOINTS; i++) {
			try (Lease lease = lock(LeaseRequest.of("import", "" + i))) {
				lease.checkpoint("page").save("page " + i, Duration.ofDays(1));
			}
		}
		Await.until("the jobs have run", () -> this.journal.dailyRuns.get() > 0 && this.journal.pausedRuns.get() > 0);
		this.instances.get(0).context.getBean(Jobs.class).pause("paused");
		// Waits for a run that had already begun
		lock(LeaseRequest.of("paused")).close();
		return this.journal.pausedRuns.get();
	}

	private Lease lock(LeaseRequest request) throws InterruptedException {
		return this.instances.get(0).context.getBean(LockManager.class)
			.acquire(request.withWaitTime(TestTimeouts.LIMIT));
	}

	/** Rolls out five nodes, beginning with the given server. */
	private void deploy(int first, int quorum) {
		for (int i = 0; i < 2; i++) {
			this.instances.add(new Instance("--lock.quorum=" + quorum,
					"--lock.nodes=" + String.join(",", this.redis.uris().subList(first, first + 5))));
			this.instances.remove(0).stop();
		}
		awaitHealth();
	}

	private void awaitHealth() {
		Await.sparinglyUntil("the instances agree, and all nodes are in sync",
				() -> Readme.health(this.instances.get(0).context),
				(health) -> health.contains("\"instancesAgree\":true") && health.contains("\"inSync\":true")
						&& !health.contains("\"inSync\":false"));
	}

	private final class Instance {

		private final ConfigurableApplicationContext context;

		private final CompletableFuture<Void> load;

		private volatile boolean isStopped;

		Instance(String... changes) {
			NodeReplacementTests test = NodeReplacementTests.this;
			this.context = new SpringApplicationBuilder(ReadmeTests.Application.class, Books.class)
				.initializers((created) -> created.getBeanFactory().registerSingleton("journal", test.journal))
				.properties("spring.config.additional-location=" + test.folder.resolve("shop.yml").toUri(),
						"server.address=127.0.0.1", "server.port=0", "lock.instance-id=shop-" + ++test.started)
				.run(changes);
			this.load = CompletableFuture.runAsync(this::work, (task) -> new Thread(task).start());
		}

		private void work() {
			while (!this.isStopped) {
				try {
					Thread.sleep(5);
					this.context.getBean(Books.class).add();
				}
				catch (InterruptedException | RuntimeException ex) {
					NodeReplacementTests.this.journal.failedCalls.add(ex);
				}
			}
		}

		void stop() {
			this.isStopped = true;
			this.load.join();
			this.context.close();
		}

	}

}
