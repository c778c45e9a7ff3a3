package io.quorumlock.testkit;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the servers which tests share carry nothing from one test to the next.
 */
class SharedServerTests {

	@Test
	void redisIsLentToOneTestAtATimeAndComesBackEmpty() {
		int port;
		try (RedisServer other = RedisServer.shared(); RedisServer first = RedisServer.shared()) {
			assertThat(first.port()).isNotEqualTo(other.port());
			first.execute("SET left behind");
			other.execute("SET left behind");
			port = other.port();
		}
		try (RedisServer again = RedisServer.shared()) {
			assertThat(again.port()).isEqualTo(port);
			assertThat(again.execute("EXISTS left")).isEqualTo(":0");
		}
	}

	@Test
	void redisThatWasKilledIsNotLentAgain() {
		try (RedisServer killed = RedisServer.shared()) {
			killed.kill();
		}
		try (RedisServer next = RedisServer.shared()) {
			assertThat(next.execute("PING")).isEqualTo("+PONG");
		}
	}

}
