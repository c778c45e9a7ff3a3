package com.example.packaging;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * An application with a lock, a role and a job, which needs nothing but the starter.
 */
@EnableScheduling
@EnableAutoConfiguration
public class BareApplication {

	/** The system property that has the arguments of the application. */
	static final String ARGUMENTS = "bare.arguments";

	/**
	 * Starts the application, and calls its locked method.
	 * @return what that method returns
	 */
	public static String run() {
		try (ConfigurableApplicationContext context = SpringApplication.run(BareApplication.class,
				System.getProperty(ARGUMENTS).split(" ", -1))) {
			return context.getBean(BareApplication.class).pay(42);
		}
	}

	@DistributedLock(name = "orders", key = "#order")
	public String pay(int order) {
		return "paid " + order;
	}

	@LeaderOnly("inbox")
	@Scheduled(fixedDelayString = "1h")
	public void readInbox() {
	}

	@DistributedLock("report")
	@Scheduled(cron = "0 0 3 * * *")
	public void report() {
	}

}
