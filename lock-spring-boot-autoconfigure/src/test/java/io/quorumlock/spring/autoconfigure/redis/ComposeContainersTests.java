package io.quorumlock.spring.autoconfigure.redis;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Project;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.testcontainers.junit.jupiter.Testcontainers;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** Lets Spring Boot's Docker Compose support start the nodes of {@code compose.yaml}. */
@Installed("docker")
@Testcontainers(disabledWithoutDocker = true)
class ComposeContainersTests {

	private static final String FILE = Project.ROOT.resolve("compose.yaml").toString();

	/** Keeps the test away from the containers and volumes of a developer. */
	private static final String PROJECT = "--project-name=quorum-lock-test-" + ProcessHandle.current().pid();

	@AfterEach
	void removeContainers() throws Exception {
		compose("down", "--volumes");
	}

	/** A quarantine of the new servers would outlast the test. */
	@Test
	void servicesVoteAtOnceAndOneOfThemMayStop() throws Exception {
		try (ConfigurableApplicationContext context = start()) {
			LockManager locks = context.getBean(LockManager.class);
			awaitVoting(locks, 3);
			try (Lease lease = locks.acquire(LeaseRequest.of("import"))) {
				lease.checkpoint("page").save("17", TestTimeouts.LEASE_TIME);
			}
			compose("stop", "redis-1");
			awaitVoting(locks, 2);
			try (Lease lease = locks.acquire(LeaseRequest.of("import"))) {
				assertThat(lease.checkpoint("page").read()).map(Checkpoint.Saved::text).hasValue("17");
			}
		}
	}

	private static ConfigurableApplicationContext start() {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.properties(TestTimeouts.properties())
			.run("--spring.application.name=shop", "--spring.docker.compose.enabled=true",
					"--spring.docker.compose.skip.in-tests=false", "--spring.docker.compose.file=" + FILE,
					"--spring.docker.compose.arguments=" + PROJECT,
					"--spring.docker.compose.lifecycle-management=start-only");
	}

	private static void awaitVoting(LockManager locks, int nodes) {
		Await.sparinglyUntil(nodes + " nodes vote", () -> locks.health().toCompletableFuture().join(),
				(health) -> health.voting() == nodes);
	}

	private static void compose(String... arguments) throws IOException, InterruptedException {
		List<String> command = Stream
			.concat(Stream.of("docker", "compose", "--file", FILE, PROJECT), Stream.of(arguments))
			.toList();
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
	}

	@ImportAutoConfiguration({ LockAutoConfiguration.class, RedisLockAutoConfiguration.class })
	static class Application {

	}

}
