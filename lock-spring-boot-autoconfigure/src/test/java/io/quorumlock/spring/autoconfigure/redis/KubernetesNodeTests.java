package io.quorumlock.spring.autoconfigure.redis;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Runs Redis with the command, the files and the environment of its container in
 * {@code src/kubernetes}. Only the folder and the address differ.
 */
@Installed(KubernetesNodeTests.REDIS)
class KubernetesNodeTests {

	static final String REDIS = "redis-server-7";

	/**
	 * Takes the port from the arguments of the test kit, and has files of 1 MB at most.
	 */
	private static final String LAUNCHER = """
			#!/bin/sh
			cd "${0%%/*}"
			printf 'port %%s\\nbind 127.0.0.1\\n' "$2" >>redis.conf
			trap '' XFSZ
			ulimit -f 2048
			exec env PATH='%s:/usr/bin:/bin' %s %s
			""";

	private final DeployedYaml container = container("redis.yaml", "StatefulSet");

	private final List<RedisServer> servers = new ArrayList<>();

	/** It would break a line of a Redis configuration. */
	private String password = "p1anted \"#$x";

	@TempDir
	Path folder;

	@AfterEach
	void stop() {
		this.servers.forEach(RedisServer::close);
	}

	@Test
	void applicationLogsInAndItsStateSurvivesARestartOfAllServers() throws IOException {
		for (int i = 0; i < 3; i++) {
			start();
		}
		application().run((context) -> {
			try (Lease lease = context.getBean(LockManager.class).acquire(LeaseRequest.of("orders"))) {
				lease.checkpoint("page").save("17", Duration.ofDays(1));
			}
		});
		this.servers.forEach(RedisServer::restart);
		application().run((context) -> {
			try (Lease lease = context.getBean(LockManager.class).acquire(LeaseRequest.of("orders"))) {
				assertThat(lease.checkpoint("page").read()).map(Checkpoint.Saved::text).hasValue("17");
			}
		});
	}

	/**
	 * Redis logs the writes of one script as a transaction, and replays it as the default
	 * user.
	 */
	@Test
	void scriptWithSeveralWritesSurvivesARestart() throws IOException {
		RedisServer server = start();
		send(server, "eval", "redis.call('set', 'lock:a', 'first') redis.call('set', 'lock:b', 'second')", "0");
		server.restart();
		Await.sparinglyUntil("the log is loaded", () -> send(server, "ping"), "0 PONG"::equals);
		assertThat(send(server, "get", "lock:b")).isEqualTo("0 second");
	}

	@Test
	void serverDoesNotStartWithAnEmptyPassword() {
		this.password = "";
		assertThatIllegalStateException().isThrownBy(this::start)
			.withMessageContaining("Put a password into the Secret");
	}

	@Test
	void nobodyElseLogsIn() throws IOException {
		RedisServer server = start();
		assertThatIllegalStateException().isThrownBy(() -> server.execute("PING")).withMessageContaining("NOAUTH");
		assertThatIllegalStateException().isThrownBy(() -> server.execute("AUTH default any"))
			.withMessageContaining("WRONGPASS");
		assertThatIllegalStateException().isThrownBy(() -> server.execute("AUTH lock any"))
			.withMessageContaining("WRONGPASS");
	}

	@Test
	void serverWithAFullDiskIsNotReady() throws IOException {
		RedisServer server = start();
		List<String> probe = this.container.texts("readinessProbe", "exec", "command");
		assertThat(run(server, probe)).isEqualTo("0 PONG");
		send(server, "eval", "redis.call('set', 'lock:large', string.rep('x', 3000000))", "0");
		Await.sparinglyUntil("the server cannot write", () -> run(server, probe), (seen) -> seen.contains("MISCONF"));
		assertThat(run(server, probe)).startsWith("1 MISCONF");
	}

	private RedisServer start() throws IOException {
		Path root = Files.createTempDirectory(this.folder, "container");
		String mount = this.container.text("volumeMounts", "1", "mountPath");
		for (Map.Entry<String, String> file : first("redis.yaml", "ConfigMap").entries("data").entrySet()) {
			Files.writeString(root.resolve(file.getKey()), file.getValue().replace(mount, "."));
		}
		String variables = environment(this.container).entrySet()
			.stream()
			.map((each) -> each.getKey() + "='" + each.getValue() + "'")
			.collect(Collectors.joining(" "));
		String command = String.join(" ", this.container.texts("args")).replace(mount, ".");
		Path launcher = Files.writeString(root.resolve("launcher"), LAUNCHER.formatted(programs(), variables, command));
		assertThat(launcher.toFile().setExecutable(true)).isTrue();
		RedisServer server = RedisServer.start(new RedisBinary(launcher.toString()));
		this.servers.add(server);
		return server;
	}

	/** Without a restart guard, a new server need not wait for the long leases. */
	private ApplicationContextRunner application() {
		Map<String, Object> variables = new HashMap<>(environment(container("sample.yaml", "Deployment")));
		variables.keySet().retainAll(List.of("LOCK_USERNAME", "LOCK_PASSWORD"));
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class, LockAutoConfiguration.class,
					RedisLockAutoConfiguration.class))
			.withInitializer(new Unhurried())
			.withInitializer((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(new SystemEnvironmentPropertySource("pod-systemEnvironment", variables)))
			.withPropertyValues("lock.startup-check=fail", "lock.restart-guard=0",
					"lock.nodes=" + this.servers.stream().map(RedisServer::uri).collect(Collectors.joining(",")));
	}

	private String send(RedisServer server, String... command) {
		return run(server, Stream.concat(Stream.of("redis-cli", "--user", "lock"), Stream.of(command)).toList());
	}

	/** Runs redis-cli as in the container, and returns its exit code and its output. */
	private String run(RedisServer server, List<String> command) {
		try {
			List<String> words = new ArrayList<>(
					List.of(programs().resolve(command.get(0)).toString(), "-p", Integer.toString(server.port())));
			words.addAll(command.subList(1, command.size()));
			ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
			builder.environment().putAll(environment(this.container));
			Process process = builder.start();
			String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			return process.onExit().join().exitValue() + " " + output.strip();
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static Path programs() throws IOException {
		return Programs.find(REDIS).orElseThrow().toRealPath().getParent();
	}

	private Map<String, String> environment(DeployedYaml container) {
		Map<String, String> secrets = Map.of("lock-node/password", this.password);
		Map<String, String> variables = new HashMap<>();
		for (DeployedYaml variable : container.list("env")) {
			DeployedYaml secret = variable.get("valueFrom", "secretKeyRef");
			variables.put(variable.text("name"), (secret.value() != null)
					? secrets.get(secret.text("name") + "/" + secret.text("key")) : variable.text("value"));
		}
		return variables;
	}

	private static DeployedYaml container(String file, String kind) {
		return first(file, kind).get("spec", "template", "spec", "containers", "0");
	}

	private static DeployedYaml first(String file, String kind) {
		return DeployedYaml.documents("src/kubernetes/" + file)
			.stream()
			.filter((each) -> each.text("kind").equals(kind))
			.findFirst()
			.orElseThrow();
	}

}
