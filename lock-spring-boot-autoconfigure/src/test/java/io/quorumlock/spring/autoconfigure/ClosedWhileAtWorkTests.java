package io.quorumlock.spring.autoconfigure;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.TestTimeouts;
import jakarta.annotation.PreDestroy;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for an application that is closed while work under a lock goes on.
 */
class ClosedWhileAtWorkTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(AutoConfigurations
		.of(AopAutoConfiguration.class, LockAutoConfiguration.class, RedisLockAutoConfiguration.class));

	@Test
	void executorsAndBeansWithLockedMethodsEndBeforeTheLocks() {
		List<String> log = new CopyOnWriteArrayList<>();
		this.runner.withBean("log", List.class, () -> log).withUserConfiguration(Locks.class).run((context) -> {
			context.getBean(Executor.class).execute(() -> {
				Executor.awaitUninterruptibly(context.getBean(Executor.class).mayEnd);
				log.add("work done");
			});
		});
		assertThat(log).containsExactly("bean closed", "work done", "locks closed");
	}

	@Test
	void lockOfAPlainThreadIsFreeWhenItsWorkHasEndedAndNotBefore() {
		try (RedisQuorum quorum = RedisQuorum.shared(1)) {
			ApplicationContextRunner instance = this.runner.withBean(Job.class)
				.withInitializer(new Unhurried())
				.withPropertyValues("lock.nodes=" + quorum.nodes());
			instance.run((other) -> instance.run((context) -> {
				Job job = context.getBean(Job.class);
				LockManager manager = context.getBean(LockManager.class);
				Thread work = new Thread(job::run);
				work.start();
				job.begun().await();
				Thread closing = new Thread(context.getSourceApplicationContext()::close);
				closing.start();
				Await.until("the locks are being closed", () -> isClosed(manager));
				assertThat(other.getBean(Job.class).attempt()).isNull();
				job.mayEnd().countDown();
				closing.join();
				assertThat(other.getBean(Job.class).attempt()).isTrue();
			}));
		}
	}

	private static boolean isClosed(LockManager manager) {
		try {
			manager.tryAcquire(LeaseRequest.of("another")).ifPresent((lease) -> lease.release());
			return false;
		}
		catch (IllegalStateException ex) {
			return true;
		}
		catch (InterruptedException ex) {
			throw new AssertionError(ex);
		}
	}

	/** Would be destroyed in the opposite order. */
	@Configuration(proxyBeanMethods = false)
	static class Locks {

		@Bean
		Worker worker(List<String> log) {
			return new Worker(log);
		}

		@Bean
		Executor executor() {
			return new Executor();
		}

		@Bean
		FakeLeaderElection election() {
			return new FakeLeaderElection();
		}

		@Bean(destroyMethod = "close")
		ClosedLocks locks(List<String> log) {
			return new ClosedLocks(log);
		}

	}

	static class ClosedLocks extends FakeLockManager {

		private final List<String> log;

		ClosedLocks(List<String> log) {
			this.log = log;
		}

		public void close() {
			this.log.add("locks closed");
		}

	}

	/** Its task ends only once it is waited for. */
	static class Executor extends ThreadPoolTaskExecutor {

		private static final long serialVersionUID = 1L;

		final transient CountDownLatch mayEnd = new CountDownLatch(1);

		Executor() {
			setWaitForTasksToCompleteOnShutdown(true);
			setAwaitTerminationMillis(TestTimeouts.MILLIS);
		}

		@Override
		public void shutdown() {
			this.mayEnd.countDown();
			super.shutdown();
		}

		static void awaitUninterruptibly(CountDownLatch latch) {
			try {
				latch.await();
			}
			catch (InterruptedException ex) {
				throw new AssertionError(ex);
			}
		}

	}

	static class Worker {

		private final List<String> log;

		Worker(List<String> log) {
			this.log = log;
		}

		@DistributedLock("work")
		void work() {
		}

		@PreDestroy
		void close() {
			this.log.add("bean closed");
		}

	}

	static class Job {

		private final CountDownLatch begun = new CountDownLatch(1);

		private final CountDownLatch mayEnd = new CountDownLatch(1);

		CountDownLatch begun() {
			return this.begun;
		}

		CountDownLatch mayEnd() {
			return this.mayEnd;
		}

		@DistributedLock("job")
		public void run() {
			this.begun.countDown();
			Executor.awaitUninterruptibly(this.mayEnd);
		}

		@DistributedLock(name = "job", onContention = OnContention.SKIP)
		public Boolean attempt() {
			return true;
		}

	}

}
