package com.example.migrating.rollout;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.quorumlock.LeaseRequest;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.Scheduled;

/** Replaces a lock of Redisson with the template, on the same Redis server. */
@RealTime
class RedissonTests extends RolloutContract {

	private static final Duration WAIT = Duration.ofMillis(100);

	private static final LeaseRequest REQUEST = LeaseRequest.of("orders", "1").withWaitTime(WAIT);

	private static RedisServer redis;

	@BeforeAll
	static void startRedis() {
		redis = RedisServer.shared();
	}

	@AfterAll
	static void closeRedis() {
		redis.close();
	}

	@Override
	void configure(Stage stage, SpringApplicationBuilder application) {
		application.properties("lock.nodes=" + redis.uri());
		switch (stage) {
			case OLD -> application.sources(Client.class, OldJob.class);
			case BOTH -> application.sources(Client.class, BothJob.class);
			case NEW -> application.sources(NewJob.class);
		}
	}

	@Override
	Class<?> formerLibrary() {
		return Redisson.class;
	}

	private static void runUnderRedisson(RedissonClient redisson, Work work) throws InterruptedException {
		RLock lock = redisson.getLock("orders:1");
		if (lock.tryLock(WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
			try {
				work.runUnlessDone();
			}
			finally {
				lock.unlock();
			}
		}
	}

	static class Client {

		@Bean(destroyMethod = "shutdown")
		RedissonClient redisson(@Value("${lock.nodes}") String address) {
			Config config = new Config().setLockWatchdogTimeout(TestTimeouts.LEASE_TIME.toMillis());
			config.useSingleServer()
				.setAddress(address)
				.setConnectionMinimumIdleSize(1)
				.setConnectTimeout(TestTimeouts.MILLIS)
				.setTimeout(TestTimeouts.MILLIS);
			return Redisson.create(config);
		}

	}

	record OldJob(RedissonClient redisson, Work work) {

		@Scheduled(cron = Work.CRON, zone = "UTC")
		void run() throws InterruptedException {
			runUnderRedisson(this.redisson, this.work);
		}

	}

	record BothJob(LockTemplate locks, RedissonClient redisson, Work work) {

		@Scheduled(cron = Work.CRON, zone = "UTC")
		void run() {
			this.locks.tryRun(REQUEST, () -> {
				try {
					runUnderRedisson(this.redisson, this.work);
				}
				catch (InterruptedException ex) {
					Thread.currentThread().interrupt();
				}
			});
		}

	}

	record NewJob(LockTemplate locks, Work work) {

		@Scheduled(cron = Work.CRON, zone = "UTC")
		void run() {
			this.locks.tryRun(REQUEST, this.work::runUnlessDone);
		}

	}

}
