package com.example.replaced;

import java.util.Optional;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

/**
 * Applications with another {@link LockManager} than that of the starter.
 */
@SpringBootTest(classes = ReplacedLockManagerTests.Application.class, properties = "lock.nodes=datasource")
@Tag("gate")
class ReplacedLockManagerTests {

	@MockitoBean
	private LockManager locks;

	@Test
	void mockIsAskedAndTheMethodRuns(@Autowired Reports reports) throws InterruptedException {
		assertThat(reports.write()).isEqualTo("written");
		verify(this.locks).acquire(LeaseRequest.of("report"));
		assertThat(reports.lead()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void rolesAreLedBesideALockManagerOfTheApplication(boolean wrapped) {
		try (RedisServer server = RedisServer.shared();
				QuorumLockManager own = RedisLocks.builder()
					.nodes(server.uri())
					.settings(PatientSettings.of("application", "own", 1))
					.connect();
				ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
					.initializers((GenericApplicationContext beans) -> beans.registerBean("own", LockManager.class,
							() -> wrapped ? mock(LockManager.class, delegatesTo(own)) : own))
					.properties(TestTimeouts.properties())
					.run("--lock.nodes=" + (wrapped ? server.uri() : "redis://127.0.0.1:1"))) {
			Reports reports = context.getBean(Reports.class);
			assertThat(context.getBean(LockManager.class)).isSameAs(context.getBean("own"));
			assertThat(reports.write()).isEqualTo("written");
			Await.until("it leads", () -> reports.lead().isPresent());
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Reports.class)
	static class Application {

	}

	static class Reports {

		@DistributedLock("report")
		@Transactional
		String write() {
			return "written";
		}

		@LeaderOnly
		Optional<String> lead() {
			return Optional.of("led");
		}

	}

}
