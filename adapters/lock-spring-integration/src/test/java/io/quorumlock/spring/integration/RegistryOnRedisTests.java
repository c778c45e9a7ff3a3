package io.quorumlock.spring.integration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import io.quorumlock.LockManager;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.integration.autoconfigure.LockRegistryAutoConfiguration;
import io.quorumlock.testing.Spin;
import io.quorumlock.testing.Voters;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultyNetwork;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.LockRegistry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for two applications whose registries and leader initiators meet on real Redis
 * servers. The tests share the applications, and each has locks of its own.
 */
// When each lock is released is what is tested
@SuppressWarnings("LockNotBeforeTry")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("gate")
class RegistryOnRedisTests {

	private static final String ROLE = "reports";

	private final List<ConfigurableApplicationContext> applications = new ArrayList<>();

	private RedisQuorum quorum;

	private FaultyNetwork network;

	/** Reaches the servers through the network. */
	private ConfigurableApplicationContext one;

	private ConfigurableApplicationContext two;

	private final List<LockRegistryLeaderInitiator> initiators = new ArrayList<>();

	private String key;

	@BeforeAll
	void start() {
		this.quorum = RedisQuorum.shared(3);
		this.network = FaultyNetwork.to(this.quorum);
		this.one = startApplication(this.network.uris());
		this.two = startApplication(this.quorum.uris());
	}

	@BeforeEach
	void chooseLock(TestInfo test) {
		this.key = test.getDisplayName();
	}

	@AfterEach
	void heal() {
		this.network.heal();
		this.initiators.forEach(LockRegistryLeaderInitiator::destroy);
		this.initiators.clear();
		Voters.awaitAll(this.one.getBean(LockManager.class));
	}

	@AfterAll
	void close() {
		this.applications.forEach(ConfigurableApplicationContext::close);
		if (this.network != null) {
			this.network.close();
			this.quorum.close();
		}
	}

	@Test
	void lockedHereIsLockedThereUntilUnlocked() throws InterruptedException {
		Lock here = lock(this.one, this.key);
		Lock there = lock(this.two, this.key);
		here.lock();
		assertThat(there.tryLock()).isFalse();
		// Holds at any speed: the lock is held for the whole wait
		assertThat(there.tryLock(50, TimeUnit.MILLISECONDS)).isFalse();
		assertThat(lock(this.two, this.key + " too").tryLock()).isTrue();
		here.unlock();
		assertThat(there.tryLock(TestTimeouts.MILLIS, TimeUnit.MILLISECONDS)).isTrue();
		assertThat(here.tryLock()).isFalse();
	}

	@Test
	void waiterThereGetsTheLockAfterTheOutermostUnlockHere() throws Exception {
		Lock here = lock(this.one, this.key);
		Lock there = lock(this.two, this.key);
		ExecutorService threads = Executors.newSingleThreadExecutor();
		try {
			here.lock();
			here.lock();
			here.unlock();
			assertThat(there.tryLock()).isFalse();
			CountDownLatch asking = new CountDownLatch(1);
			Future<?> waiter = threads.submit(() -> {
				asking.countDown();
				there.lock();
				there.unlock();
			});
			asking.await();

			here.unlock();
			waiter.get();
		}
		finally {
			threads.shutdownNow();
		}
	}

	@Test
	void manyThreadsOfTwoApplicationsCountWithoutLosingOne() throws Exception {
		int[] counter = { 0 };
		ExecutorService threads = Executors.newFixedThreadPool(6);
		try {
			List<Future<?>> tasks = new ArrayList<>();
			for (int i = 0; i < 6; i++) {
				Lock lock = lock((i % 2 == 0) ? this.one : this.two, "counter");
				tasks.add(threads.submit(() -> {
					for (int round = 0; round < 20; round++) {
						lock.lock();
						try {
							int seen = counter[0];
							Spin.aMoment();
							counter[0] = seen + 1;
						}
						finally {
							lock.unlock();
						}
					}
				}));
			}
			for (Future<?> task : tasks) {
				task.get();
			}
		}
		finally {
			threads.shutdownNow();
		}
		assertThat(counter[0]).isEqualTo(120);
	}

	@Test
	void lockIsFreeForOthersAfterItsTimeToLiveAndItsHolderIsTold() {
		DistributedLock here = lock(this.one, this.key);
		Lock there = lock(this.two, this.key);
		here.lock(Duration.ofMillis(50));
		Await.until("the lock is free", there::tryLock);
		assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(here::unlock);
		assertThat(here.tryLock()).isFalse();
		there.unlock();
		Await.until("the lock is free again", here::tryLock);
	}

	@Test
	@RealTime
	void lockIsFreeForOthersOnlyAfterItsTimeToLive() {
		long start = System.nanoTime();
		lock(this.one, this.key).lock(Duration.ofMillis(300));
		Await.until("the lock is free", lock(this.two, this.key)::tryLock);
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(300));
	}

	@Test
	@RealTime
	void renewedLockOutlivesItsTimeToLive() throws InterruptedException {
		DistributedLock here = lock(this.one, this.key);
		Scenario.repeatUntil("the lock is renewed before it ends", () -> {
			here.lock(Duration.ofMillis(500));
			try {
				this.one.getBean(QuorumLockRegistry.class).renewLock(this.key, TestTimeouts.LEASE_TIME);
				return true;
			}
			catch (IllegalStateException ex) {
				assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(here::unlock);
				return false;
			}
		});
		assertThat(lock(this.two, this.key).tryLock(1, TimeUnit.SECONDS)).isFalse();
		here.unlock();
	}

	@Test
	void lostQuorumIsReported() {
		this.network.refuse(0);
		assertThat(lock(this.one, this.key).tryLock()).isTrue();
		this.network.refuse(1);
		assertThatExceptionOfType(QuorumUnavailableException.class)
			.isThrownBy(() -> lock(this.one, this.key + " too").tryLock());
	}

	@Test
	void oneLeadsUntilItsApplicationCloses() {
		ConfigurableApplicationContext closing = startApplication(this.quorum.uris());
		LockRegistryLeaderInitiator first = closing.getBean(LockRegistryLeaderInitiator.class);
		first.start();
		Await.until("the first leads", () -> first.getContext().isLeader());
		assertThat(lock(this.two, ROLE).tryLock()).isFalse();
		LockRegistryLeaderInitiator second = this.two.getBean(LockRegistryLeaderInitiator.class);
		second.start();
		closing.close();
		Await.until("the second leads", () -> second.getContext().isLeader());
		assertThat(first.getContext().isLeader()).isFalse();
	}

	@Test
	void leaderThatYieldsIsFollowed() {
		LockRegistryLeaderInitiator first = startInitiator(this.one);
		Await.until("the first leads", () -> first.getContext().isLeader());
		LockRegistryLeaderInitiator second = startInitiator(this.two);
		// Or the one that yields would win again by nearness
		first.setBusyWaitMillis(TestTimeouts.LEASE_TIME.toMillis());
		first.getContext().yield();
		Await.until("the second leads", () -> second.getContext().isLeader());
		assertThat(first.getContext().isLeader()).isFalse();
	}

	@Test
	@RealTime
	void leaderWithoutAQuorumIsRevokedAndLeadsAgainWithOne() {
		LockRegistryLeaderInitiator first = startInitiator(startApplication(this.network.uris(), "--lock.lease-time=2s",
				"--lock.node-timeout=300ms", "--lock.wait-time=1s"));
		Await.until("the first leads", () -> first.getContext().isLeader());
		this.network.stall(0, 1, 2);
		Await.until("the first is revoked", () -> !first.getContext().isLeader());
		this.network.heal();
		Await.until("the first leads again", () -> first.getContext().isLeader());
	}

	private static DistributedLock lock(ConfigurableApplicationContext application, String key) {
		return application.getBean(QuorumLockRegistry.class).obtain(key);
	}

	private LockRegistryLeaderInitiator startInitiator(ConfigurableApplicationContext application) {
		LockRegistryLeaderInitiator initiator = initiator(application.getBean(QuorumLockRegistry.class), this.key);
		this.initiators.add(initiator);
		initiator.start();
		return initiator;
	}

	private static LockRegistryLeaderInitiator initiator(LockRegistry<?> registry, String role) {
		LockRegistryLeaderInitiator initiator = new LockRegistryLeaderInitiator(registry,
				new DefaultCandidate("id", role));
		initiator.setHeartBeatMillis(50);
		initiator.setAutoStartup(false);
		return initiator;
	}

	private ConfigurableApplicationContext startApplication(List<String> nodes, String... arguments) {
		ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off", "spring.main.register-shutdown-hook=false",
					"spring.application.name=real-quorum")
			.properties(TestTimeouts.properties())
			.properties("lock.nodes=" + String.join(",", nodes))
			.run(arguments);
		this.applications.add(application);
		Voters.awaitAll(application.getBean(LockManager.class));
		return application;
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ LockAutoConfiguration.class, RedisLockAutoConfiguration.class,
			LockRegistryAutoConfiguration.class })
	static class Application {

		@Bean
		@Lazy
		LockRegistryLeaderInitiator leaderInitiator(LockRegistry<?> registry) {
			return initiator(registry, ROLE);
		}

	}

}
