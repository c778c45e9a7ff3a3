package io.quorumlock.verification.actuator;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.LockScope;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Requests;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.WebServer;
import io.quorumlock.spring.autoconfigure.actuate.LockAuditAutoConfiguration;
import io.quorumlock.spring.autoconfigure.actuate.LocksEndpointAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Project;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.skyscreamer.jsonassert.JSONAssert;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.autoconfigure.audit.AuditEventsEndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableWebApplicationContext;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.web.server.context.ServerPortInfoApplicationContextInitializer;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the endpoints {@code locks} and {@code auditevents} over HTTP and on real
 * Redis servers, with the commands that the documentation shows.
 */
@Tag("gate")
class OperationsWalkTests {

	private static final Path PAGE = Project.ROOT.resolve("src/docs/operations.adoc");

	private static final String LOCKS = "/actuator/locks";

	private static final String LISTING = """
			{"instanceId": "shop-1", "namespace": "shop", "quorum": 2, "held": 1, "waiting": 0,
			"locks": [{"name": "orders", "keys": ["42"], "scope": "APPLICATION",
				"holding": {"token": 1795316400123456, "holder": "http-nio-8080-exec-1",
					"since": "2026-11-22T03:00:00.123Z", "held": "PT0.25S", "remaining": "PT29.5S",
					"wantedElsewhere": false, "access": "PLAIN", "holders": 1},
				"waiting": 0}],
			"methods": {"orders": {"com.example.OrderService.pay(String)": {
				"leaseTime": {"value": "PT30S", "source": "lock.lease-time"},
				"waitTime": {"value": "PT2S", "source": "@DistributedLock"},
				"maxHold": {"value": "PT10M", "source": "lock.locks.orders.max-hold"},
				"minHold": {"source": "not set"},
				"retain": {"source": "not set"}}}},
			"instancesAgree": true,
			"instances": [
				{"instanceId": "shop-1", "nodes": ["redis-1:6379", "redis-2:6379", "redis-3:6379"], "quorum": 2}],
			"nodes": {
				"redis-1:6379": {"inSync": true},
				"redis-2:6379": {"inSync": true},
				"redis-3:6379": {"inSync": true}}}""";

	private static final String HOLDER = """
			{"lock": "orders/42", "nodes": [
				{"node": "redis-1:6379", "state": "HELD", "holder": "shop-1",
					"token": 1795316400123456, "remaining": "PT29.5S"},
				{"node": "redis-2:6379", "state": "HELD", "holder": "shop-1",
					"token": 1795316400123456, "remaining": "PT29.5S"},
				{"node": "redis-3:6379", "state": "HELD", "holder": "shop-1",
					"token": 1795316400123456, "remaining": "PT29.5S"}]}""";

	private static final String AUDIT = """
			{"events": [{
				"data": {"lock": "orders/42", "token": "1795316400123456", "held": "5 ms",
					"reason": "was taken away by an operator"},
				"principal": "shop-1", "timestamp": "2026-11-22T03:00:00.123Z", "type": "LOCK_FORCED"}]}""";

	private final ExecutorService caller = Executors
		.newSingleThreadExecutor((task) -> new Thread(task, "http-nio-8080-exec-1"));

	@Test
	void answersAreThoseOfTheDocumentation() {
		run(this::walk, "management.endpoint.locks.access=UNRESTRICTED");
	}

	private void walk(AssertableWebApplicationContext context) throws Exception {
		LockManager locks = context.getBean(LockManager.class);
		Lease lease = this.caller.submit(() -> locks.acquire(LeaseRequest.of("orders", "42"))).get();
		AtomicReference<String> listing = new AtomicReference<>("");
		Await.until("all nodes have listed the instances and are in sync",
				() -> listing.updateAndGet((last) -> body(context, LOCKS)),
				(seen) -> seen.contains("\"instancesAgree\":true") && !seen.contains("\"inSync\":false"));
		assertShown("curl localhost:8080/actuator/locks");
		assertThat(normalized(context, listing.get())).isEqualTo(pretty(LISTING));
		assertShown("curl 'localhost:8080/actuator/locks/orders?key=42'");
		assertThat(normalized(context, body(context, LOCKS + "/orders?key=42"))).isEqualTo(pretty(HOLDER));
		FencingToken token = lease.fencingToken();
		HttpResponse<String> late = release(context, token.value() - 1);
		assertThat(late.statusCode()).isEqualTo(409);
		assertThat(lease.isHeld()).isTrue();
		HttpResponse<String> forced = release(context, token.value());
		assertThat(forced.statusCode()).isEqualTo(200);
		assertShown("curl -d '{\"key\":\"42\",\"token\":1795316400123456}' -H 'Content-Type: application/json' "
				+ "localhost:8080/actuator/locks/orders\n" + normalized(context, forced.body()));
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(lease::ensureHeld)
			.withMessageContaining("taken away by an operator");
		Await.until("it is written down", () -> body(context, "/actuator/auditevents?type=LOCK_FORCED"),
				(seen) -> seen.contains("\"type\":\"LOCK_FORCED\""));
		assertShown("curl 'localhost:8080/actuator/auditevents?type=LOCK_FORCED'");
		String events = body(context, "/actuator/auditevents?type=LOCK_FORCED");
		JSONAssert.assertEquals(AUDIT, normalized(context, events), true);
		try (Lease successor = locks.acquire(LeaseRequest.of("orders", "42"))) {
			assertThat(release(context, token.value()).statusCode()).isEqualTo(409);
			assertThat(successor.isHeld()).isTrue();
		}
	}

	@Test
	void takesNothingAwayUnlessAccessIsUnrestricted() {
		run((context) -> {
			try (Lease lease = context.getBean(LockManager.class).acquire(LeaseRequest.of("orders", "42"))) {
				assertThat(release(context, lease.fencingToken().value()).statusCode()).isEqualTo(405);
				assertThat(lease.isHeld()).isTrue();
			}
		});
	}

	@Test
	void findsAGlobalLockByItsScope() {
		run((context) -> {
			Lease lease = context.getBean(LockManager.class)
				.acquire(LeaseRequest.of(LockName.of("orders", "42").in(LockScope.GLOBAL)));
			String path = LOCKS + "/orders?key=42";
			assertThat(body(context, path)).contains("FREE").doesNotContain("HELD");
			assertThat(body(context, path + "&scope=GLOBAL")).contains("HELD").doesNotContain("FREE");
			assertThat(Requests.get(context, path + "&scope=none").join().statusCode()).isEqualTo(400);
			long token = lease.fencingToken().value();
			assertThat(release(context, token).statusCode()).isEqualTo(409);
			assertThat(Requests
				.post(context, LOCKS + "/orders", "{\"key\": \"42\", \"scope\": \"GLOBAL\", \"token\": " + token + "}")
				.statusCode()).isEqualTo(200);
			assertThat(lease.isHeld()).isFalse();
		}, "management.endpoint.locks.access=UNRESTRICTED");
	}

	@Test
	void takesALockWithSeveralKeysAwayByOneOfThem() {
		run((context) -> {
			Lease lease = context.getBean(LockManager.class)
				.acquire(LeaseRequest.of(LockName.of("orders", List.of("41", "42"))));
			assertThat(release(context, lease.fencingToken().value()).statusCode()).isEqualTo(200);
			assertThat(lease.isHeld()).isFalse();
		}, "management.endpoint.locks.access=UNRESTRICTED");
	}

	@Test
	void refusesWhatMakesNoSense() {
		run((context) -> {
			assertThat(Requests.post(context, LOCKS + "/orders", "{}").statusCode()).isEqualTo(400);
			assertThat(Requests.post(context, LOCKS + "/orders", "{\"key\": \" \", \"token\": 1}").statusCode())
				.isEqualTo(400);
			assertThat(Requests.get(context, LOCKS + "/or%20ders").join().statusCode()).isEqualTo(400);
		}, "management.endpoint.locks.access=UNRESTRICTED");
	}

	@Test
	void isNotThereWithoutExposureOrAccess() {
		run((context) -> assertThat(Requests.get(context, LOCKS).join().statusCode()).isEqualTo(404),
				"management.endpoints.web.exposure.include=health");
		run((context) -> assertThat(Requests.get(context, LOCKS).join().statusCode()).isEqualTo(404),
				"management.endpoint.locks.access=NONE");
	}

	private void run(Walk walk, String... properties) {
		try (RedisQuorum quorum = RedisQuorum.shared(3)) {
			new WebApplicationContextRunner(AnnotationConfigServletWebServerApplicationContext::new)
				.withInitializer(new ServerPortInfoApplicationContextInitializer())
				.withInitializer(new Unhurried())
				.withUserConfiguration(WebServer.class)
				.withBean(OrderService.class)
				.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class,
						RedisLockAutoConfiguration.class, LocksEndpointAutoConfiguration.class,
						LockAuditAutoConfiguration.class, AuditEventsEndpointAutoConfiguration.class))
				.withPropertyValues("server.port=0", "management.endpoints.web.exposure.include=*",
						"lock.nodes=" + String.join(",", new TreeSet<>(quorum.uris())), "lock.namespace=shop",
						"lock.instance-id=shop-1", "lock.audit.type=memory", "lock.locks.orders.max-hold=10m")
				.withPropertyValues(properties)
				.run(walk::take);
		}
		finally {
			this.caller.shutdown();
		}
	}

	private static HttpResponse<String> release(AssertableWebApplicationContext context, long token) {
		return Requests.post(context, LOCKS + "/orders", "{\"key\": \"42\", \"token\": " + token + "}");
	}

	private static String body(AssertableWebApplicationContext context, String path) {
		return Requests.get(context, path).join().body();
	}

	private static void assertShown(String block) throws IOException {
		assertThat(Files.readString(PAGE)).contains("$ " + block + "\n----");
	}

	private static String pretty(String json) throws IOException {
		return JsonMapper.builder().build().readTree(json).toPrettyString();
	}

	/**
	 * Replaces what is different each time with fixed values.
	 */
	private static String normalized(AssertableWebApplicationContext context, String body) throws IOException {
		List<String> nodes = List
			.of(context.getEnvironment().getRequiredProperty("lock.nodes").replace("redis://", "").split(","));
		String answer = pretty(body);
		for (int node = 0; node < nodes.size(); node++) {
			answer = answer.replace(nodes.get(node), "redis-" + (node + 1) + ":6379");
		}
		return answer.replace(OrderService.class.getName(), "com.example.OrderService")
			.replace("\"" + TestTimeouts.LEASE_TIME + "\"", "\"PT30S\"")
			.replaceAll("\\d{16}", "1795316400123456")
			.replaceAll("\\d{4}-\\d\\d-\\d\\dT[0-9:.]+Z", "2026-11-22T03:00:00.123Z")
			.replaceAll("\"held\" : \"PT[0-9.HMS]+\"", "\"held\" : \"PT0.25S\"")
			.replaceAll("\"remaining\" : \"PT[0-9.HMS]+\"", "\"remaining\" : \"PT29.5S\"")
			.replaceAll("\"held\" : \"\\d+ ms\"", "\"held\" : \"5 ms\"");
	}

	/**
	 * A service of an application.
	 */
	static class OrderService {

		@DistributedLock(name = "orders", key = "#id", waitTime = "2s")
		void pay(String id) {
		}

	}

	@FunctionalInterface
	private interface Walk {

		void take(AssertableWebApplicationContext context) throws Exception;

	}

}
