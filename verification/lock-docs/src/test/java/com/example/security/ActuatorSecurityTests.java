package com.example.security;

import java.net.HttpCookie;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;

import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpHeaders;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that {@link ActuatorSecurity} protects the endpoints and the console. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "server.address=127.0.0.1", "management.health.defaults.enabled=false",
				"management.endpoints.web.exposure.include=health,locks,lockjobs,leadership,lockconsole",
				"management.endpoint.locks.access=unrestricted" })
@AutoConfigureTestLocks
class ActuatorSecurityTests {

	private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	@LocalServerPort
	private int port;

	@Test
	void healthNeedsNoLogin() throws Exception {
		assertThat(send(request("health")).statusCode()).isEqualTo(200);
	}

	@ParameterizedTest
	@ValueSource(strings = { "locks", "lockjobs", "leadership", "lockconsole" })
	void readingNeedsTheViewerRole(String endpoint) throws Exception {
		assertThat(send(request(endpoint)).statusCode()).isEqualTo(401);
		assertThat(send(request(endpoint, "customer")).statusCode()).isEqualTo(403);
		assertThat(send(request(endpoint, "viewer")).statusCode()).isEqualTo(200);
	}

	@Test
	void commandNeedsTheOperatorRoleAndMatchingCsrfTokens() throws Exception {
		assertThat(command("viewer", "cli", "cli").statusCode()).isEqualTo(403);
		assertThat(command("operator", "cli", "other").statusCode()).isEqualTo(403);
		assertReachesTheEndpoint(command("operator", "cli", "cli"));
	}

	@Test
	void consoleGetsACookieThatItsButtonsCanUse() throws Exception {
		String header = send(request("lockconsole", "operator")).headers()
			.allValues("Set-Cookie")
			.stream()
			.filter((value) -> value.startsWith("XSRF-TOKEN="))
			.findFirst()
			.orElseThrow();
		HttpCookie cookie = HttpCookie.parse(header).get(0);
		assertThat(cookie.isHttpOnly()).isFalse();
		assertReachesTheEndpoint(command("operator", cookie.getValue(), cookie.getValue()));
	}

	/** The command has no fencing token, so the endpoint itself rejects it. */
	private static void assertReachesTheEndpoint(HttpResponse<String> response) {
		assertThat(response.statusCode()).isEqualTo(400);
		assertThat(response.body()).contains("token");
	}

	private HttpResponse<String> command(String user, String cookie, String header) throws Exception {
		return send(request("locks/orders", user).header("Content-Type", "application/json")
			.header("Cookie", "XSRF-TOKEN=" + cookie)
			.header("X-XSRF-TOKEN", header)
			.POST(BodyPublishers.ofString("{}")));
	}

	private HttpRequest.Builder request(String path, String user) {
		String credentials = HttpHeaders.encodeBasicAuth(user, "secret", StandardCharsets.UTF_8);
		return request(path).header("Authorization", "Basic " + credentials);
	}

	private HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.port + "/actuator/" + path));
	}

	private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
		return this.client.send(request.build(), BodyHandlers.ofString());
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(ActuatorSecurity.class)
	static class Application {

		@Bean
		UserDetailsService users() {
			return new InMemoryUserDetailsManager(
					User.withUsername("customer").password("{noop}secret").roles("CUSTOMER").build(),
					User.withUsername("viewer").password("{noop}secret").roles("VIEWER").build(),
					User.withUsername("operator").password("{noop}secret").roles("VIEWER", "OPERATOR").build());
		}

	}

}
