package io.quorumlock.redis.connection;

import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.CompletionException;

import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.RedisException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

class ConnectionFailureTests {

	private static final String LOGGER = ConnectionFailureTests.class.getName();

	private final FailureLog failures = new FailureLog("redis-1", LoggerFactory.getLogger(LOGGER));

	@Test
	void handshakeThatTimesOutDoesNotAdviseAPlainConnection() {
		Throwable timeout = new RedisConnectionException("Unable to connect",
				new SslHandshakeTimeoutException("handshake timed out"));
		assertThat(ConnectionFailure.problem(timeout, true).reason()).contains("may be slow", "supports TLS")
			.doesNotContain("redis://");
	}

	@Test
	void onlyAServerThatHasNeverWorkedMayHaveAWrongAddress() {
		Throwable refused = new RedisConnectionException("Unable to connect", new ConnectException());
		assertThat(ConnectionFailure.problem(refused, false).reason())
			.isEqualTo("connection refused; check the host and the port");
		assertThat(ConnectionFailure.problemOfKnownServer(refused).reason()).isEqualTo("connection refused");
	}

	@Test
	void plainConnectionThatEndsAtOnceMayNeedTls() {
		for (Throwable failure : new Throwable[] { null, new RedisException("Closed"), new IOException("Reset") }) {
			assertThat(ConnectionFailure.problem(failure, false).reason()).contains("write rediss://");
			assertThat(ConnectionFailure.problem(failure, true).reason()).isIn("connection lost", "connection broken");
		}
	}

	@Test
	void bugIsLoggedAndNotBlamedOnTheConnection() {
		Throwable bug = new CompletionException(new IllegalArgumentException("redis://:p1anted@redis-1"));
		try (RecordedLog log = new RecordedLog(LOGGER)) {
			ConnectionFailure.logIfUnexpected(this.failures, "connecting", bug);
			assertThat(log.lines())
				.containsExactly("ERROR Unexpected error while connecting (store 'redis-1', occurrence 1). Please "
						+ "report this as a bug");
		}
		assertThat(ConnectionFailure.problem(bug, false).reason())
			.isEqualTo("an unexpected IllegalArgumentException; the log has its stack trace");
	}

	@Test
	void failureOfTheNetworkIsLeftToTheStatus() {
		try (RecordedLog log = new RecordedLog(LOGGER)) {
			ConnectionFailure.logIfUnexpected(this.failures, "connecting",
					new RedisConnectionException("Unable to connect", new ConnectException()));
			ConnectionFailure.logIfUnexpected(this.failures, "connecting",
					new CompletionException(new RedisException("Connection closed")));
			assertThat(log.lines()).isEmpty();
		}
	}

}
