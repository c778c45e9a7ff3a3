package io.quorumlock.verification.transactions;

import java.util.List;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.fencing.FencingTokenFilter;
import io.quorumlock.spring.fencing.FencingTokenInterceptor;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests a service that receives the fencing tokens of its callers. */
class OtherServiceTests {

	private static final LockName LOCK = LockName.of("orders", List.of("42", "ä;/1"));

	private final FencingTokenInterceptor tokens = new FencingTokenInterceptor(OtherServiceTests::names);

	@Test
	void otherServiceRefusesAFormerHolder() {
		try (ConfigurableApplicationContext service = new SpringApplicationBuilder(Warehouse.class)
			.initializers(new Unhurried())
			.run("--server.port=0", "--spring.datasource.url=jdbc:h2:mem:warehouse",
					"--spring.application.name=warehouse", "--lock.nodes=datasource", "--lock.restart-guard=0")) {
			RestClient client = RestClient.builder()
				.baseUrl("http://localhost:" + service.getEnvironment().getProperty("local.server.port"))
				.requestInterceptor(this.tokens)
				.build();
			assertThat(under(7, () -> post(client))).isEqualTo(HttpStatus.OK);
			assertThat(under(8, () -> post(client))).isEqualTo(HttpStatus.OK);
			assertThat(under(7, () -> post(client))).isEqualTo(HttpStatus.CONFLICT);
			assertThat(post(client)).as("without a lock").isEqualTo(HttpStatus.OK);
			assertThat(service.getBean(JdbcTemplate.class).queryForObject("select count(*) from parcel", Integer.class))
				.isEqualTo(3);
		}
	}

	private static HttpStatusCode post(RestClient client) {
		return client.post().uri("/parcels").exchange((request, response) -> response.getStatusCode());
	}

	private <T> T under(long token, Supplier<T> work) {
		LeaseScope scope = LeaseScope.open(new SharedLease(this, lease(token)));
		try (scope) {
			return work.get();
		}
	}

	private static List<String> names(LockName lock) {
		return lock.keys().stream().map((key) -> "shop/" + lock.name() + "/" + key).toList();
	}

	private static Lease lease(long token) {
		return new FakeLease(LOCK, token, null, (released) -> {
		});
	}

	/**
	 * The other service.
	 */
	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = DataRedisAutoConfiguration.class)
	@RestController
	static class Warehouse {

		private final JdbcTemplate jdbc;

		Warehouse(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
			jdbc.execute("create table parcel (id int auto_increment)");
		}

		@Bean
		static FencingTokenFilter fencingTokenFilter() {
			return new FencingTokenFilter();
		}

		@PostMapping("/parcels")
		@Transactional
		public void send() {
			this.jdbc.update("insert into parcel default values");
		}

	}

}
