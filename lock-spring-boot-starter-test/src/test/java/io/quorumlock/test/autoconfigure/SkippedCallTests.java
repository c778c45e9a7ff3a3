package io.quorumlock.test.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipRevoking;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.test.TestLocks;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for calls that a follower skips although the leader does not make them. */
class SkippedCallTests {

	@Test
	void callAtStartup() {
		assertThat(warnings(Runner.class, (context) -> {
		})).singleElement().asString().contains("Mail.send() was skipped while the application was starting");
	}

	@Test
	void callAtStartupThatPassesAPublisher() {
		assertThat(warnings(Subscriber.class, (context) -> {
		})).singleElement()
			.asString()
			.contains("Mail.sendAll(Flux)", "one message at a time")
			.doesNotContain("runOnGrant");
	}

	@Test
	void callAtStartupThatTheLeaderRepeatsIsFine() {
		assertThat(warnings(WarmUp.class, (context) -> {
		})).isEmpty();
	}

	@Test
	void callByTheLeaderOfAnotherRole() {
		assertThat(warnings(Reports.class, (context) -> context.getBean(Reports.class).write())).singleElement()
			.asString()
			.contains("Mail.send() was skipped in the work of another role");
	}

	@Test
	void callByAJobThatRunsOnOneInstance() {
		assertThat(warnings(Reports.class,
				(context) -> context.getBean(Jobs.class).runAndWait("cleanup", Duration.ofDays(1))))
			.singleElement()
			.asString()
			.contains("Mail.send() was skipped in a job that runs on one instance only");
	}

	@Test
	void listenerForTheEndOfATerm() {
		assertThat(warnings(Cache.class, (context) -> {
		})).singleElement().asString().contains("Cache.clear(LeadershipRevoking) listens to the end of a term");
	}

	@Test
	void callThatEveryInstanceMayMakeIsFine() {
		assertThat(warnings(Reports.class, (context) -> {
			context.getBean(Mail.class).send();
			context.getBean(Reports.class).underALock();
		})).isEmpty();
	}

	/** Runs a step on a follower of the role "mail". */
	private static List<String> warnings(Class<?> bean, Consumer<ConfigurableApplicationContext> step) {
		// Spring Boot resets the logging before it calls the initializers
		AtomicReference<RecordedLog> recorded = new AtomicReference<>();
		SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class, bean)
			.initializers((context) -> recorded.set(new RecordedLog("io.quorumlock.spring.leader")));
		try (ConfigurableApplicationContext context = application.run(); RecordedLog log = recorded.get()) {
			context.getBean(TestLocks.class).follow("mail");
			step.accept(context);
			return log.warnings();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ AopAutoConfiguration.class, TestLocksAutoConfiguration.class,
			LockAutoConfiguration.class })
	@EnableScheduling
	@Import(Mail.class)
	static class Application {

	}

	static class Mail {

		@LeaderOnly("mail")
		public void send() {
		}

		@LeaderOnly("mail")
		public void sendAll(Flux<String> mails) {
		}

	}

	record Runner(Mail mail) implements ApplicationRunner {

		@Override
		public void run(ApplicationArguments arguments) {
			this.mail.send();
		}

	}

	record Subscriber(Mail mail) implements ApplicationRunner {

		@Override
		public void run(ApplicationArguments arguments) {
			this.mail.sendAll(Flux.empty());
		}

	}

	static class WarmUp {

		@LeaderOnly(role = "mail", runOnGrant = true)
		@EventListener(ApplicationReadyEvent.class)
		public void fill() {
		}

	}

	static class Reports {

		@Autowired
		private Mail mail;

		@LeaderOnly("reports")
		public void write() {
			this.mail.send();
		}

		@Scheduled(cron = "-")
		@DistributedLock("cleanup")
		public void cleanUp() {
			this.mail.send();
		}

		@DistributedLock("reports")
		public void underALock() {
			this.mail.send();
		}

	}

	static class Cache {

		@LeaderOnly("cache")
		@EventListener
		public void fill(LeadershipGranted event) {
		}

		@LeaderOnly("cache")
		@EventListener
		public void clear(LeadershipRevoking event) {
		}

	}

}
