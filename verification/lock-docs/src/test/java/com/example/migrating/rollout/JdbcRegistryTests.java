package com.example.migrating.rollout;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import javax.sql.DataSource;

import io.quorumlock.LockManager;
import io.quorumlock.spring.integration.QuorumLockRegistry;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.jdbc.lock.LockRepository;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/** Replaces Spring Integration's {@link JdbcLockRegistry}, on the same database. */
@RealTime
class JdbcRegistryTests extends RolloutContract {

	private LockRegistryLeaderInitiator leader;

	@BeforeEach
	void createTable() {
		this.rollout.database.execute("create table int_lock (lock_key char(36), region varchar(100), client_id "
				+ "char(36), created_date timestamp, expired_after timestamp, primary key (lock_key, region))");
	}

	@AfterEach
	void stopLeader() {
		if (this.leader != null) {
			this.leader.destroy();
		}
	}

	@Override
	void configure(Stage stage, SpringApplicationBuilder application) {
		application.sources(Job.class);
		switch (stage) {
			case OLD -> application.sources(Repository.class, OldRegistry.class);
			case BOTH -> application.sources(Repository.class, BothRegistry.class);
			case NEW -> application.sources(NewRegistry.class);
		}
	}

	@Override
	Class<?> formerLibrary() {
		return JdbcLockRegistry.class;
	}

	@Test
	void leaderWithBothLocksRenewsTheFormerLockAndFreesBoth() throws InterruptedException {
		this.rollout.deploy(Stage.OLD, Stage.BOTH, Stage.NEW);
		this.leader = new LockRegistryLeaderInitiator(registry(1), new DefaultCandidate("both", "role"));
		this.leader.setHeartBeatMillis(50);
		this.leader.start();
		Await.until("it leads", () -> this.leader.getContext().isLeader());
		List<String> expiry = expiry();
		Await.sparinglyUntil("a heartbeat has renewed the former lock", () -> !expiry().equals(expiry));
		assertThat(registry(0).obtain("role").tryLock()).as("the old instance gets the lock").isFalse();
		assertThat(registry(2).obtain("role").tryLock()).as("the new instance gets the lock").isFalse();
		this.leader.stop();
		registry(0).executeLocked("role", () -> registry(2).executeLocked("role", () -> {
		}));
	}

	private List<String> expiry() {
		return this.rollout.database.query("select expired_after from int_lock");
	}

	private LockRegistry<?> registry(int instance) {
		return this.rollout.instance(instance).getBean(LockRegistry.class);
	}

	static class Repository {

		@Bean
		DefaultLockRepository lockRepository(DataSource dataSource) {
			return new DefaultLockRepository(dataSource);
		}

	}

	static class OldRegistry {

		@Bean
		JdbcLockRegistry lockRegistry(LockRepository repository) {
			return new JdbcLockRegistry(repository, TestTimeouts.LEASE_TIME);
		}

	}

	static class BothRegistry {

		@Bean
		QuorumLockRegistry lockRegistry(LockManager lockManager, LockRepository repository) {
			return new QuorumLockRegistry(lockManager, "shop",
					new JdbcLockRegistry(repository, TestTimeouts.LEASE_TIME));
		}

	}

	static class NewRegistry {

		@Bean
		QuorumLockRegistry lockRegistry(LockManager lockManager) {
			return new QuorumLockRegistry(lockManager, "shop");
		}

	}

	record Job(LockRegistry<?> registry, Work work) {

		@Scheduled(cron = Work.CRON, zone = "UTC")
		void run() throws InterruptedException {
			Lock lock = this.registry.obtain("device-1");
			if (lock.tryLock(100, TimeUnit.MILLISECONDS)) {
				try {
					this.work.runUnlessDone();
				}
				finally {
					lock.unlock();
				}
			}
		}

	}

}
