package io.quorumlock.spring.autoconfigure.store;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests applications whose {@code lock.nodes} is not written as in the manual. */
@Tag("gate")
class NodeSpellingTests {

	private final ApplicationContextRunner light = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, JdbcLockAutoConfiguration.class,
				LockAutoConfiguration.class))
		.withPropertyValues(TestTimeouts.properties());

	private final ApplicationContextRunner full = this.light
		.withConfiguration(AutoConfigurations.of(RedisLockAutoConfiguration.class));

	@Test
	void instancesThatDifferInLetterCaseAgreeOnTheStore() {
		try (RedisServer redis = RedisServer.shared()) {
			ApplicationContextRunner instance = this.full.withPropertyValues("spring.application.name=spelling",
					"spring.datasource.url=jdbc:h2:mem:spelling");
			String server = "://127.0.0.1:" + redis.port();
			instance.withPropertyValues("lock.nodes=datasource,redis" + server).run((first) -> {
				first.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close();
				instance.withPropertyValues("lock.nodes=DATASOURCE,REDIS" + server, "lock.startup-check=fail")
					.run((second) -> second.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close());
			});
		}
	}

	@Test
	void keywordInUpperCaseNeedsNoRedis() {
		this.light.withPropertyValues("lock.nodes=DATASOURCE")
			.run((context) -> context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Datasorce             | Datasorce
			datasource,mysql      | mysql
			redis://a:1,p1anted   | ******
			jdbc:h2:mem:p1anted   | ******
			""")
	void refusedEntryIsShownUnlessItMayBeASecret(String nodes, String shown) {
		this.full.withPropertyValues("lock.nodes=" + nodes)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("' is '" + shown + "', but")
				.hasMessageNotContaining("p1anted"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Datasorce             | Datasorce
			datasource,mysql      | mysql
			jdbc:h2:mem:p1anted   | ******
			""")
	void refusedEntryIsShownWithTheLightStarterToo(String nodes, String shown, @TempDir Path starter)
			throws IOException {
		Files.createDirectory(starter.resolve("META-INF"));
		Files.createFile(starter.resolve(NoStorePolicy.LIGHT_STARTER));
		try (URLClassLoader loader = new URLClassLoader(new URL[] { starter.toUri().toURL() },
				new FilteredClassLoader("io.lettuce"))) {
			this.light.withPropertyValues("lock.nodes=" + nodes)
				.withClassLoader(loader)
				.withBean(User.class)
				.run((context) -> assertThat(context).getFailure()
					.hasStackTraceContaining("' is '" + shown + "', but")
					.hasMessageNotContaining("p1anted"));
		}
	}

	record User(LockManager locks) {
	}

}
