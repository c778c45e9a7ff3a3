package io.quorumlock.verification.actuator;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockManager;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.spring.actuate.console.LockConsoleEndpoint;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Requests;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.WebServer;
import io.quorumlock.spring.autoconfigure.actuate.LeadershipEndpointAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LockConsoleEndpointAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LocksEndpointAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.method.call.ForwardingLease;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Project;
import io.quorumlock.testkit.RedisQuorum;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableWebApplicationContext;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.web.server.context.ServerPortInfoApplicationContextInitializer;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockConsoleEndpoint} over HTTP, with two instances on real Redis
 * servers: one holds locks and leads, the other is asked.
 */
@Tag("gate")
class LockConsoleEndpointTests {

	private static final String PATH = "/actuator/lockconsole";

	private static final String[] UNRESTRICTED = { "management.endpoint.locks.access=UNRESTRICTED",
			"management.endpoint.leadership.access=UNRESTRICTED" };

	private final RedisQuorum quorum = RedisQuorum.shared(3);

	@AfterEach
	void close() {
		this.quorum.close();
	}

	@Test
	void showsWhatOtherInstancesHoldAndWaitFor() {
		runBoth((holder, asked) -> {
			Lease lease = acquire(holder, LeaseRequest.of("orders", "<b>42</b>"));
			CompletionStage<Lease> waiter = asked.getBean(LockManager.class)
				.acquireAsync(LeaseRequest.of("orders", "<b>42</b>"));
			String row = "<tr data-lock=\"orders/&lt;b&gt;42&lt;/b&gt;\">.*?</tr>";
			Await.until("the waiter", () -> find(row, page(asked), ">asked</span> for") != null);
			assertThat(find(row, page(asked), "")).contains(">holder</span>").doesNotContain("<b>", "<button");
			lease.close();
			waiter.toCompletableFuture().join().close();
			Await.until("the end", () -> page(asked), (seen) -> seen.contains("No lock is held now"));
			assertThat(find("<section id=\"lock-waits\">.*?</section>", page(asked), "&lt;b&gt;42&lt;/b&gt;"))
				.isNotNull();
		});
	}

	@Test
	void buttonsUseTheOtherEndpointsAndLossesAreTold() {
		runBoth((holder, asked) -> {
			holder.getBean(LeaderElection.class).campaign("reports");
			Lease lease = acquire(holder, LeaseRequest.of("orders", "42"));
			String button = find("<button[^>]*data-post=\"locks/orders\"[^>]*>", page(asked), "data-arg-key=\"42\"");
			FencingToken token = lease.fencingToken();
			assertThat(button).contains("data-arg-token=\"" + token + '"');
			Await.until("both listen",
					() -> this.quorum.server(0).execute("PUBLISH lock:{0}:v1:channel:locks:shop nothing"),
					(seen) -> seen.equals(":2"));
			HttpResponse<String> answer = Requests.post(asked, "/actuator/locks/orders",
					"{\"key\": \"42\", \"scope\": \"APPLICATION\", \"token\": \"" + token + "\"}");
			assertThat(answer.statusCode()).isEqualTo(202);
			Await.until("the loss", () -> find("<section id=\"lock-losses\">.*?</section>", page(asked),
					"was taken away by an operator") != null);
			Await.until("a leader",
					() -> find("<tr data-role=\"reports\">.*?</tr>", page(asked), ">holder</span> for") != null);
			assertThat(page(asked)).contains("data-post=\"leadership/reports\"");
			Await.until("the asked instance knows the leader",
					() -> asked.getBean(LeaderElection.class).leadership("reports").leader().isPresent());
			String term = find("data-arg-expected-term=\"\\d+\"", page(asked), "").replaceAll("\\D", "");
			assertThat(Requests
				.post(asked, "/actuator/leadership/reports",
						"{\"action\": \"stepDown\", \"expectedTerm\": \"" + term + "\"}")
				.statusCode()).isEqualTo(202);
		}, UNRESTRICTED);
	}

	@Test
	void readWriteLockIsOneRowWhoseReadersCanBeTakenAwayByInstance() {
		runBoth((holder, asked) -> {
			LeaseRequest read = LeaseRequest.of("tenant", "7").withAccess(LockAccess.SHARED);
			Lease there = acquire(holder, read);
			Lease here = acquire(asked, read);
			CompletionStage<Lease> writer = holder.getBean(LockManager.class)
				.acquireAsync(read.withAccess(LockAccess.EXCLUSIVE));
			String row = "<tr data-lock=\"tenant/7\">.*?</tr>";
			Await.until("the writer", () -> find(row, page(asked), ">holder</span> for") != null);
			assertThat(find(row, page(asked), "<small>shared</small>")).contains(
					"Take away from <span class=\"name\">holder</span>",
					"Take away from <span class=\"name\">asked</span>",
					"data-arg-token=\"" + there.fencingToken() + '"');
			assertThat(Requests.get(asked, "/actuator/locks").join().body())
				.contains("\"access\":\"SHARED\",\"holders\":1");
			String owners = Requests.get(asked, "/actuator/locks/tenant?key=7").join().body();
			assertThat(owners).contains("\"state\":\"SHARED\",\"holder\":\"holder\"",
					"\"state\":\"SHARED\",\"holder\":\"asked\"");
			assertThat(page(asked) + owners).doesNotContain("@seat", "@gate");
			assertThat(Requests
				.post(asked, "/actuator/locks/tenant", "{\"key\": \"7\", \"token\": \"" + here.fencingToken() + "\"}")
				.statusCode()).isEqualTo(200);
			assertThat(here.isHeld()).isFalse();
			there.close();
			writer.toCompletableFuture().join().close();
		}, UNRESTRICTED);
	}

	@Test
	void listsTheInstancesWithTheirVersionsUntilTheyStop() throws IOException {
		String version = find("(?<=<version>)\\d+\\.\\d+", Files.readString(Project.ROOT.resolve("lock-core/pom.xml")),
				"");
		run("asked", (asked) -> {
			run("holder", (holder) -> Await.until("the other instance", () -> instances(asked),
					(seen) -> seen.contains(">holder</span></th><td data-title=\"Library version\">" + version + "<")));
			Await.until("it has left", () -> instances(asked), (seen) -> !seen.contains("holder"));
			assertThat(instances(asked)).contains("data-instance=\"asked\"");
			Await.until("the page shows the agreement", () -> instances(asked),
					(seen) -> seen.contains("all agree") && seen.contains(">2 of <"));
			Await.until("the endpoint shows it", () -> Requests.get(asked, "/actuator/locks").join().body(),
					(seen) -> seen
						.contains("\"instancesAgree\":true,\"instances\":[{\"instanceId\":\"asked\",\"nodes\":["));
			assertThat(page(asked)).contains("Redis <small>", "a lock needs 2 votes");
		});
	}

	@Test
	void isolatedInstanceShowsItsLeadersAsUnknown() {
		run("asked", (asked) -> {
			asked.getBean(LeaderElection.class).leadership("reports");
			Await.until("the unused role is hidden", () -> page(asked), (seen) -> !seen.contains("data-role"));
			IntStream.range(0, 3).forEach((server) -> this.quorum.server(server).kill());
			Await.until("its leader is unknown",
					() -> find("<tr data-role=\"reports\">.*?</tr>", page(asked), ">unknown<") != null);
		});
	}

	@Test
	void lossIsShownWithItsDetail() {
		run("asked", (asked) -> {
			((CallerLease) ForwardingLease.unwrap(acquire(asked, LeaseRequest.of("orders")))).simulateLoss();
			Await.until("the loss", () -> page(asked), (seen) -> seen.contains("could not be renewed"));
			assertThat(page(asked)).contains("in time (simulated by a test)");
		});
	}

	@Test
	void filesOfThePageAreServedAndNothingElse() {
		run("asked", (context) -> {
			HttpResponse<String> page = get(context, "");
			assertThat(page.headers().firstValue("Content-Type")).hasValue("text/html;charset=UTF-8");
			Matcher files = Pattern.compile("(?:href|src)=\"lockconsole/([^\"]+)\"").matcher(page.body());
			assertThat(files.results().map((file) -> get(context, "/" + file.group(1)))).hasSize(3)
				.allSatisfy((file) -> assertThat(file.statusCode()).isEqualTo(200))
				.extracting((file) -> file.headers().firstValue("Content-Type").orElseThrow())
				.containsExactlyInAnyOrder("image/svg+xml;charset=UTF-8", "text/css;charset=UTF-8",
						"text/javascript;charset=UTF-8");
			assertThat(page.body()).doesNotContainPattern("https?://|style=|<script>");
			assertThat(get(context, "/ConsolePage.class").statusCode()).isEqualTo(404);
			assertThat(get(context, "/..%2Fconsole.js").statusCode()).isBetween(400, 404);
		});
	}

	@Test
	void linksFollowTheConfiguredPaths() {
		run("asked", (context) -> {
			Lease lease = acquire(context, LeaseRequest.of("orders"));
			String page = Requests.get(context, "/actuator/ops/console").join().body();
			assertThat(page).contains("href=\"console/console.css\"").contains("data-post=\"../taken/orders\"");
			lease.close();
		}, "management.endpoints.web.path-mapping.lockconsole=ops/console",
				"management.endpoints.web.path-mapping.locks=taken", UNRESTRICTED[0]);
	}

	private static Lease acquire(AssertableWebApplicationContext context, LeaseRequest request) {
		try {
			return context.getBean(LockManager.class).acquire(request);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static String instances(AssertableWebApplicationContext context) {
		return find("<section id=\"lock-instances\">.*?</section>", page(context), "");
	}

	private static String page(AssertableWebApplicationContext context) {
		return get(context, "").body();
	}

	private static HttpResponse<String> get(AssertableWebApplicationContext context, String path) {
		return Requests.get(context, PATH + path).join();
	}

	private static String find(String pattern, String page, String content) {
		Matcher matcher = Pattern.compile(pattern, Pattern.DOTALL).matcher(page);
		return (matcher.find() && matcher.group().contains(content)) ? matcher.group() : null;
	}

	private void runBoth(Walk walk, String... properties) {
		run("holder", (holder) -> run("asked", (asked) -> walk.run(holder, asked), properties), properties);
	}

	private void run(String id, ContextConsumer<AssertableWebApplicationContext> walk, String... properties) {
		new WebApplicationContextRunner(AnnotationConfigServletWebServerApplicationContext::new)
			.withInitializer(new ServerPortInfoApplicationContextInitializer())
			.withInitializer(new Unhurried())
			.withUserConfiguration(WebServer.class)
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class,
					RedisLockAutoConfiguration.class, LocksEndpointAutoConfiguration.class,
					LeadershipEndpointAutoConfiguration.class, LockConsoleEndpointAutoConfiguration.class))
			.withPropertyValues("server.port=0", "management.endpoints.web.exposure.include=*",
					"lock.nodes=" + this.quorum.nodes(), "lock.namespace=shop", "lock.instance-id=" + id,
					"lock.leader.enabled=" + id.equals("holder"))
			.withPropertyValues(properties)
			.run(walk);
	}

	private interface Walk {

		void run(AssertableWebApplicationContext holder, AssertableWebApplicationContext asked);

	}

}
