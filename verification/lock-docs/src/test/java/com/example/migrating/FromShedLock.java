package com.example.migrating;

import java.time.Duration;
import java.time.Instant;

import io.quorumlock.LeaseRequest;
import io.quorumlock.annotation.DistributedLock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.scheduling.annotation.Scheduled;

class FromShedLock {

	@Configuration
	@EnableSchedulerLock(defaultLockAtMostFor = "10m")
	static class ScheduleConfiguration {

		@Bean
		LockProvider lockProvider(RedisConnectionFactory connectionFactory) {
			return new RedisLockProvider(connectionFactory, "prod");
		}

	}

	static class Between {

		@Scheduled(cron = "0 0 3 * * *")
		@SchedulerLock(name = "nightlyReport", lockAtMostFor = "30m", lockAtLeastFor = "1m")
		@DistributedLock("nightlyReport")
		public void nightlyReport() {
			writeReport();
		}

	}

	static class InCode extends Shop {

		LockingTaskExecutor executor;

		void before(Runnable task) {
			// tag::shedlock-code-before[]
			this.executor.executeWithLock(task,
					new LockConfiguration(Instant.now(), "report", Duration.ofMinutes(30), Duration.ofMinutes(1)));
			// end::shedlock-code-before[]
		}

		void after(Runnable task) {
			// tag::shedlock-code-after[]
			this.locks.tryRun(LeaseRequest.of("report").withMinHold(Duration.ofMinutes(1)), task);
			// end::shedlock-code-after[]
		}

		void between(Runnable task, LockConfiguration configuration) {
			// tag::shedlock-code-between[]
			this.locks.tryRun(LeaseRequest.of("report").withMinHold(Duration.ofMinutes(1)),
					() -> this.executor.executeWithLock(task, configuration));
			// end::shedlock-code-between[]
		}

	}

	private static void writeReport() {
	}

}
