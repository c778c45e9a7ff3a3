package io.quorumlock.verification.actuator.alerts;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.autoconfigure.Unhurried;

import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * A web application with a lock, a role and a job, whose meters Prometheus can scrape.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration(exclude = { DataSourceAutoConfiguration.class, DataRedisAutoConfiguration.class })
@EnableScheduling
class MonitoredShop {

	static final String LOCK = "orders";

	static final String ROLE = "reports";

	static final String JOB = "invoices";

	static ConfigurableApplicationContext start(int port, String nodes, String... arguments) {
		return new SpringApplicationBuilder(MonitoredShop.class).bannerMode(Banner.Mode.OFF)
			.registerShutdownHook(false)
			.initializers(Unhurried.withoutWaitingForNodes())
			.properties("server.address=127.0.0.1", "server.port=" + port, "spring.application.name=shop",
					"management.endpoints.web.exposure.include=prometheus", "lock.nodes=" + nodes)
			.run(arguments);
	}

	@Bean
	Work work() {
		return new Work();
	}

	static class Work {

		private volatile Runnable job = () -> {
		};

		void setJob(Runnable job) {
			this.job = job;
		}

		@DistributedLock(name = LOCK)
		void order(Runnable work) {
			work.run();
		}

		@LeaderOnly(ROLE)
		void report() {
		}

		@Scheduled(cron = "${shop.cron:* * * * * *}")
		@DistributedLock(name = JOB)
		void invoice() {
			this.job.run();
		}

	}

}
