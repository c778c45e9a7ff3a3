package io.quorumlock.compatibility;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.example.library.LibraryApplication;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.test.autoconfigure.AutoConfigureTestLocks;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.core.env.Environment;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks the health details of an application whose runner does not return. */
@SpringBootTest(classes = { LibraryApplication.class, BlockedStartupTests.Blocker.class },
		webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "spring.config.name=none", "spring.application.name=library",
				"management.endpoint.health.show-details=always" })
@AutoConfigureTestLocks
@Tag("slow")
class BlockedStartupTests {

	private static final Map<String, String> health = new HashMap<>();

	@Test
	void healthNamesTheRunner() {
		String cause = " waits for the application to become ready. " + Blocker.class.getName()
				+ ".run has not returned";
		assertThat(health.get("leadership")).contains("\"waiting\":[\"Role 'archive'" + cause);
		assertThat(health.get("lock")).contains("\"waiting\":[\"The catch-up of missed runs" + cause);
	}

	static class Blocker implements ApplicationRunner {

		@Autowired
		private Environment environment;

		@Override
		public void run(ApplicationArguments arguments) {
			Endpoints endpoints = new Endpoints(this.environment.getRequiredProperty("local.server.port", int.class),
					"", Set.of());
			for (String indicator : List.of("lock", "leadership")) {
				Await.sparinglyUntil(indicator + " shows a wait", () -> {
					health.put(indicator, endpoints.get("health/" + indicator).body());
					return health.get(indicator).contains("waiting");
				});
			}
		}

		@LeaderOnly("archive")
		void archive() {
		}

	}

}
