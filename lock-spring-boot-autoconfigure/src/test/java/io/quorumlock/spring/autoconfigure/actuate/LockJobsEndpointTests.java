package io.quorumlock.spring.autoconfigure.actuate;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.actuate.LockJobsEndpoint;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Requests;
import io.quorumlock.spring.autoconfigure.WebServer;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.schedule.run.JobCommand;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.web.server.context.ServerPortInfoApplicationContextInitializer;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronTrigger;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockJobsEndpoint} and {@link LockJobsEndpointAutoConfiguration}, over
 * HTTP.
 */
class LockJobsEndpointTests {

	private static final String PATH = "/actuator/lockjobs";

	private static final String NAME = Reports.class.getName().replace('$', '_') + ".write";

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner(
			AnnotationConfigServletWebServerApplicationContext::new)
		.withInitializer(new ServerPortInfoApplicationContextInitializer())
		.withUserConfiguration(WebServer.class, Reports.class)
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class,
				LockJobsEndpointAutoConfiguration.class))
		.withBean(FakeLockManager.class)
		.withBean(FakeLeaderElection.class)
		.withPropertyValues("server.port=0", "management.endpoints.web.exposure.include=*");

	@Test
	void showsTheLastRunAndTheNext() {
		this.runner.run((context) -> {
			Await.until("the method has run", () -> get(context, PATH).at("/jobs/0/last").isObject());
			JsonNode job = get(context, PATH + "/" + NAME);
			assertThat(job.at("/name").asString()).isEqualTo(NAME);
			assertThat(job.at("/last/instance").asString()).isEqualTo("unknown");
			assertThat(job.at("/last/succeededAt")).isEqualTo(job.at("/last/endedAt"));
			assertThat(job.at("/next").asString()).isGreaterThan(job.at("/last/dueAt").asString());
			assertThat(Requests.post(context, PATH + "/" + NAME, "{}").statusCode()).isEqualTo(405);
		});
	}

	@Test
	void operatorRunsAMethodThatIsNotDue() {
		this.runner.withPropertyValues("management.endpoint.lockjobs.access=UNRESTRICTED").run((context) -> {
			AtomicInteger runs = context.getBean(Reports.class).runs();
			Await.until("the method has run", () -> runs.get(), (seen) -> seen == 1);
			assertThat(Requests.post(context, PATH + "/" + NAME, "{}").statusCode()).isEqualTo(204);
			Await.until("the method has run again", () -> runs.get(), (seen) -> seen == 2);
			assertThat(Requests.post(context, PATH + "/other", "{}").statusCode()).isEqualTo(400);
		});
	}

	@Test
	void jobWithAKeyIsAddressedByItsNameOrItsId() {
		this.runner.withPropertyValues("management.endpoint.lockjobs.access=UNRESTRICTED").run((context) -> {
			Set<String> runs = ConcurrentHashMap.newKeySet();
			List<String> keys = List.of("42", "a/b;c %", "ann@example.com");
			keys.forEach((key) -> context.getBean(Jobs.class)
				.schedule("billing", key, new CronTrigger("0 0 1 29 2 *"), () -> runs.add(key)));
			assertThat(get(context, PATH + "/billing@42").at("/schedule").asString()).isEqualTo("cron 0 0 1 29 2 *");
			for (int i = 0; i < keys.size(); i++) {
				JsonNode job = get(context, PATH).at("/jobs/" + i);
				assertThat(job.at("/name").asString()).isEqualTo("billing@" + keys.get(i));
				assertThat(Requests.post(context, PATH + "/" + job.at("/id").asString(), "{}").statusCode())
					.isEqualTo(204);
			}
			Await.until("the jobs have run", () -> runs, (seen) -> seen.equals(Set.copyOf(keys)));
		});
	}

	private static JsonNode get(ApplicationContext context, String path) {
		return JsonMapper.shared().readTree(Requests.get(context, path).join().body());
	}

	@Test
	void mistakeInACommandNeverRunsTheMethod() {
		this.runner.withPropertyValues("management.endpoint.lockjobs.access=UNRESTRICTED").run((context) -> {
			Await.until("the method has run", () -> get(context, PATH).at("/jobs/0/last").isObject());
			for (String body : List.of("{'action':'stop'}", "{'acton':'pause'}", "{'action':'pause','for':'2h'}",
					"{'until':'2h'}", "{'action':'pause','until':'soon'}", "{'action':'pause','until':'30'}",
					"{'action':'pause','until':'2020-01-01T00:00:00Z'}")) {
				HttpResponse<String> answer = Requests.post(context, PATH + "/" + NAME, body.replace('\'', '"'));
				assertThat(answer.statusCode()).as(body).isEqualTo(400);
				assertThat(answer.body()).containsAnyOf("'action'", "'until'");
			}
			assertThat(context.getBean(Reports.class).commands()).isEmpty();
			HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://localhost:"
					+ context.getEnvironment().getProperty("local.server.port") + PATH + "/" + NAME));
			HttpClient client = HttpClient.newHttpClient();
			assertThat(client
				.send(request.POST(HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.discarding())
				.statusCode()).as("without a body").isEqualTo(204);
			request.header("Content-Type", "application/x-www-form-urlencoded")
				.POST(HttpRequest.BodyPublishers.ofString("{\"action\":\"pause\"}"));
			assertThat(client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode())
				.as("as curl -d sends it")
				.isIn(400, 415);
		});
	}

	@EnableScheduling
	static class Reports {

		private final AtomicInteger runs = new AtomicInteger();

		private final List<JobCommand> commands = new CopyOnWriteArrayList<>();

		@Scheduled(fixedRate = 1, timeUnit = TimeUnit.HOURS)
		@DistributedLock("reports")
		public void write() {
			this.runs.incrementAndGet();
		}

		@EventListener
		void onCommand(JobCommand command) {
			this.commands.add(command);
		}

		List<JobCommand> commands() {
			return this.commands;
		}

		AtomicInteger runs() {
			return this.runs;
		}

	}

}
