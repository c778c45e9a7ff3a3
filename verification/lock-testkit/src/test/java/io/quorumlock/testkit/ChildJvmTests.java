package io.quorumlock.testkit;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ChildJvm}, and that a {@link RedisServer} ends with its JVM.
 */
@RealTime
class ChildJvmTests {

	@Test
	void repliesUntilItsInputEnds() {
		ChildJvm child = start();
		try (child) {
			assertThat(child.ask("hello")).isEqualTo("HELLO");
		}
		assertThat(child.reply()).isEqualTo(ChildJvm.ENDED);
		assertThat(child.onExit().join()).isZero();
	}

	@Test
	void repliesAfterAPause() {
		try (ChildJvm child = start()) {
			child.pause();
			child.tell("hello");
			child.resume();
			child.expect("HELLO");
		}
	}

	@Test
	void redisServerEndsWithAJvmThatIsKilled() throws Exception {
		ChildJvm child = start();
		ProcessHandle server = ProcessHandle.of(Long.parseLong(child.ask("redis"))).orElseThrow();
		child.kill();
		server.onExit().get();
	}

	@Test
	void pausedRedisServerEndsWithAJvmThatIsKilled() throws Exception {
		ChildJvm child = start();
		ProcessHandle server = ProcessHandle.of(Long.parseLong(child.ask("paused redis"))).orElseThrow();
		child.kill();
		server.onExit().get();
	}

	@Test
	void redisServerIsKilledWhileItsJvmShutsDown() {
		ChildJvm child = start();
		child.ask("doomed redis");
		child.close();
		assertThat(child.reply()).isEqualTo("KILLED");
	}

	private static ChildJvm start() {
		return ChildJvm.of(Child.class).options(ChildJvm.SMALL).start("child");
	}

	static final class Child {

		private Child() {
		}

		public static void main(String[] arguments) {
			new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).lines()
				.forEach((line) -> System.out.println(reply(line)));
		}

		private static String reply(String line) {
			if (!line.endsWith("redis")) {
				return line.toUpperCase(Locale.ROOT);
			}
			RedisServer server = RedisServer.start();
			if (line.startsWith("paused")) {
				server.pause();
			}
			if (line.startsWith("doomed")) {
				Runtime.getRuntime().addShutdownHook(new Thread(() -> {
					server.kill();
					System.out.println("KILLED");
				}));
			}
			return Long.toString(server.pid());
		}

	}

}
