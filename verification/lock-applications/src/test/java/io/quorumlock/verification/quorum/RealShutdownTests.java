package io.quorumlock.verification.quorum;

import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;

import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.Leader;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.LeadershipState;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Requests;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.WebServer;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.leader.RoleCampaigns;
import io.quorumlock.status.HeldLock;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisQuorum;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the shutdown of a whole application that leads, on real Redis servers, while
 * another one waits for the role.
 */
class RealShutdownTests {

	/** What happens in both applications, in its order. */
	private final Log log = new Log();

	private final List<ConfigurableApplicationContext> applications = new ArrayList<>();

	private final List<Work> works = new ArrayList<>();

	@AfterEach
	void close() {
		this.works.forEach(Work::mayEnd);
		this.applications.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void requestAndJobOfTheLeaderRunToTheirEndBeforeAnotherInstanceLeads() throws Exception {
		try (RedisQuorum quorum = RedisQuorum.shared(3)) {
			ConfigurableApplicationContext one = start(quorum, "first");
			Work work = one.getBean(Work.class);
			work.job.begun.await();
			CompletableFuture<HttpResponse<String>> response = Requests.get(one, "/slow");
			work.request.begun.await();
			ConfigurableApplicationContext two = start(quorum, "second");
			two.getBean(Work.class).mayEnd();
			Await.until("the second knows who leads",
					() -> leadership(two).leader().map(Leader::instanceId).filter(instanceId(one)::equals).isPresent());
			Thread closing = new Thread(one::close);
			closing.start();
			Await.until("the gates are closed", () -> !leadership(one).isLeader());
			assertThat(holderOfTheRole(two)).isEqualTo(instanceId(one));
			work.request.mayEnd.countDown();
			assertThat(response.get().statusCode()).isEqualTo(200);
			assertThat(response.get().body()).isEqualTo("done");
			one.getBean(WebServerStopped.class).latch.await();
			Await.until("the first waits for its job", () -> leadership(one).status().state(),
					(seen) -> seen == LeadershipState.DRAINING);
			assertThat(holderOfTheRole(two)).isEqualTo(instanceId(one));
			work.job.mayEnd.countDown();
			closing.join();
			// A lease lasts an hour, so the second leads only if it was released
			Await.until("the second leads", () -> this.log.lines, (seen) -> seen.contains("second leads"));
			assertThat(this.log.lines).containsSubsequence("first request done", "first job done", "second leads");
		}
	}

	@Test
	void roleMovesWhenItsWorkHasEndedWhileAnUnrelatedRequestGoesOn() throws Exception {
		try (RedisQuorum quorum = RedisQuorum.shared(3)) {
			ConfigurableApplicationContext one = start(quorum, "first");
			Work work = one.getBean(Work.class);
			work.job.begun.await();
			CompletableFuture<HttpResponse<String>> ofLeader = Requests.get(one, "/slow");
			CompletableFuture<HttpResponse<String>> unrelated = Requests.get(one, "/unrelated");
			work.request.begun.await();
			work.unrelated.begun.await();
			ConfigurableApplicationContext two = start(quorum, "second");
			two.getBean(Work.class).mayEnd();
			Thread closing = new Thread(one::close);
			closing.start();
			Await.until("the gates are closed", () -> !leadership(one).isLeader());
			work.job.mayEnd.countDown();
			Await.until("only the request is left", () -> leadership(one).status().inFlight(), (seen) -> seen == 1);
			assertThat(holderOfTheRole(two)).isEqualTo(instanceId(one));
			work.request.mayEnd.countDown();
			assertThat(ofLeader.get().body()).isEqualTo("done");
			Await.until("the second works", () -> this.log.lines, (seen) -> seen.contains("second job done"));
			assertThat(one.getBean(WebServerStopped.class).isRunning()).isTrue();
			work.unrelated.mayEnd.countDown();
			assertThat(unrelated.get().body()).isEqualTo("done, and then skipped");
			closing.join();
			assertThat(this.log.lines).containsOnlyOnce("first leads")
				.containsSubsequence("first job done", "first request done", "second leads", "first unrelated done");
		}
	}

	/** Asks the nodes, which know of a release before any successor does. */
	private static String holderOfTheRole(ConfigurableApplicationContext application) {
		return application.getBean(QuorumLockManager.class)
			.engine()
			.monitor()
			.heldLocks()
			.toCompletableFuture()
			.join()
			.locks()
			.stream()
			.filter((held) -> held.lock().isRole() && held.nodes() >= 2)
			.map(HeldLock::holder)
			.findAny()
			.orElse("nobody");
	}

	private static Leadership leadership(ConfigurableApplicationContext application) {
		return application.getBean(LeaderElection.class).leadership("default");
	}

	private static String instanceId(ConfigurableApplicationContext application) {
		return application.getBean(LeaderElection.class).instanceId();
	}

	private ConfigurableApplicationContext start(RedisQuorum quorum, String instance) {
		ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
			.properties("spring.main.banner-mode=off", "spring.main.register-shutdown-hook=false", "server.port=0",
					"spring.application.name=real-shutdown", "lock.instance-id=" + instance,
					"lock.leader.retry-interval=100ms")
			.initializers(new Unhurried(), (context) -> context.getBeanFactory().registerSingleton("log", this.log))
			.run("--lock.nodes=" + quorum.nodes());
		this.applications.add(application);
		this.works.add(application.getBean(Work.class));
		return application;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableScheduling
	@Import({ WebServer.class, Work.class, LeaderJobs.class, SlowController.class, WebServerStopped.class,
			Grants.class })
	@ImportAutoConfiguration({ AopAutoConfiguration.class, LifecycleAutoConfiguration.class,
			TaskSchedulingAutoConfiguration.class, LockAutoConfiguration.class, RedisLockAutoConfiguration.class })
	static class Application {

	}

	static final class Log {

		final List<String> lines = new CopyOnWriteArrayList<>();

	}

	static final class Slow {

		final CountDownLatch begun = new CountDownLatch(1);

		final CountDownLatch mayEnd = new CountDownLatch(1);

		private final Log log;

		private final String name;

		Slow(Log log, String name) {
			this.log = log;
			this.name = name;
		}

		String run() {
			String result = "done";
			this.begun.countDown();
			try {
				this.mayEnd.await();
			}
			catch (InterruptedException ex) {
				result = "interrupted";
			}
			this.log.lines.add(this.name + " " + result);
			return result;
		}

	}

	static class Work {

		final Slow request;

		final Slow job;

		final Slow unrelated;

		Work(Log log, @Value("${lock.instance-id}") String instance) {
			this.request = new Slow(log, instance + " request");
			this.job = new Slow(log, instance + " job");
			this.unrelated = new Slow(log, instance + " unrelated");
		}

		void mayEnd() {
			this.request.mayEnd.countDown();
			this.job.mayEnd.countDown();
			this.unrelated.mayEnd.countDown();
		}

	}

	static class LeaderJobs {

		private final Work work;

		LeaderJobs(Work work) {
			this.work = work;
		}

		@LeaderOnly
		public String request() {
			return this.work.request.run();
		}

		@LeaderOnly
		@Scheduled(fixedDelay = 10)
		public void job() {
			this.work.job.run();
		}

	}

	@RestController
	static class SlowController {

		private final LeaderJobs jobs;

		private final Work work;

		SlowController(LeaderJobs jobs, Work work) {
			this.jobs = jobs;
			this.work = work;
		}

		@GetMapping("/unrelated")
		String unrelated() {
			return this.work.unrelated.run() + ", and then " + Objects.toString(this.jobs.request(), "skipped");
		}

		@GetMapping("/slow")
		String slow() {
			return this.jobs.request();
		}

	}

	/** Stops after the web server and before the campaigns. */
	static class WebServerStopped implements SmartLifecycle {

		final CountDownLatch latch = new CountDownLatch(1);

		@Override
		public void start() {
		}

		@Override
		public void stop() {
			this.latch.countDown();
		}

		@Override
		public boolean isRunning() {
			return this.latch.getCount() > 0;
		}

		@Override
		public int getPhase() {
			return RoleCampaigns.PHASE + 1;
		}

	}

	record Grants(Log log, Environment environment) {

		@EventListener
		void on(LeadershipGranted granted) {
			this.log.lines.add(this.environment.getProperty("lock.instance-id") + " leads");
		}

	}

}
