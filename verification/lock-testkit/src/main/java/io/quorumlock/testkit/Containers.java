package io.quorumlock.testkit;

import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;

/**
 * Starts the shared servers in Docker, where the bundled programs do not run.
 * Testcontainers removes the containers when this JVM has ended.
 */
final class Containers {

	private static final int REDIS_PORT = 6379;

	private static final int POSTGRES_PORT = 5432;

	private Containers() {
	}

	/** Starts Redis, and returns its port on the loopback interface. */
	static int startRedis(UnsupportedPlatformException lack) {
		requireDocker(lack);
		return start(new GenericContainer<>("redis:7").withCommand("redis-server", "--save", ""), REDIS_PORT,
				"Ready to accept connections", 1);
	}

	/** Starts PostgreSQL, and returns its port on the loopback interface. */
	static int startPostgres(UnsupportedPlatformException lack) {
		requireDocker(lack);
		// The image starts the server twice, the first time to set it up
		return start(new GenericContainer<>("postgres:14").withEnv("POSTGRES_HOST_AUTH_METHOD", "trust"), POSTGRES_PORT,
				"database system is ready to accept connections", 2);
	}

	private static void requireDocker(UnsupportedPlatformException lack) {
		DockerClientFactory docker = DockerClientFactory.instance();
		if (!docker.isDockerAvailable() || !docker.dockerHostIpAddress().matches("localhost|127\\.0\\.0\\.1")) {
			throw lack;
		}
	}

	private static int start(GenericContainer<?> container, int port, String ready, int times) {
		container.withExposedPorts(port)
			.waitingFor(Wait.forLogMessage(".*" + ready + ".*\\s", times).withStartupTimeout(TestTimeouts.LIMIT))
			.start();
		return container.getMappedPort(port);
	}

}
