package io.quorumlock.redis.connection;

import java.io.IOException;
import java.net.ConnectException;
import java.security.cert.CertificateException;
import java.util.concurrent.CompletionException;

import javax.net.ssl.SSLHandshakeException;

import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.RedisException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
	void connectionThatEndsAtOnceIsAnOutageWithSeveralCauses() {
		for (Throwable failure : new Throwable[] { null, new RedisException("Closed"), new IOException("Reset") }) {
			assertThat(ConnectionFailure.problem(failure, false).kind()).isEqualTo(Kind.UNREACHABLE);
			assertThat(ConnectionFailure.problem(failure, false).reason()).contains("behind a proxy", "only TLS");
			assertThat(ConnectionFailure.problem(failure, true).reason()).contains("behind a proxy",
					"client certificate");
		}
	}

	@ParameterizedTest
	@CsvSource({ "Received fatal alert: certificate_required, demands a client certificate",
			"error:1000045c:SSL routines:OPENSSL_internal:TLSV1_ALERT_CERTIFICATE_REQUIRED, demands a client",
			"Received fatal alert: handshake_failure, demands a client certificate",
			"Received fatal alert: unknown_ca, has refused the client certificate",
			"(certificate_expired) Received fatal alert: certificate_expired, has refused the client certificate",
			"Received fatal alert: protocol_version, a protocol version in common" })
	void alertOfTheServerIsNotBlamedOnItsCertificate(String message, String reason) {
		assertThat(ConnectionFailure.reason(new SSLHandshakeException(message))).contains(reason);
	}

	@Test
	void certificateThatThisSideRejectsIsThatOfTheServer() {
		Throwable failure = new SSLHandshakeException("(certificate_unknown) PKIX path building failed")
			.initCause(new CertificateException());
		assertThat(ConnectionFailure.reason(failure)).contains("the server's certificate must be trusted");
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
