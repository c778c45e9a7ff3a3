package com.example.migrating;

import io.quorumlock.annotation.DistributedLock;
import net.javacrumbs.shedlock.core.LockProvider;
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

	static class Before {

		// tag::shedlock-job-before[]
		@Scheduled(cron = "0 0 3 * * *")
		@SchedulerLock(name = "nightlyReport", lockAtMostFor = "30m", lockAtLeastFor = "1m")
		public void nightlyReport() {
			writeReport();
		}
		// end::shedlock-job-before[]

	}

	static class Between {

		@Scheduled(cron = "0 0 3 * * *")
		@SchedulerLock(name = "nightlyReport", lockAtMostFor = "30m", lockAtLeastFor = "1m")
		@DistributedLock("nightlyReport")
		public void nightlyReport() {
			writeReport();
		}

	}

	private static void writeReport() {
	}

}
