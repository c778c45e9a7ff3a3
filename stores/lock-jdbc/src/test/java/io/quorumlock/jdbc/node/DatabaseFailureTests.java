package io.quorumlock.jdbc.node;

import java.lang.reflect.Constructor;
import java.sql.SQLException;

import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

import io.quorumlock.jdbc.store.UnsupportedDatabaseException;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeProblem.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DatabaseFailure}.
 */
class DatabaseFailureTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			08004 | The server does not support SSL.                              | TLS         | does not offer
			08001 | SSL Connection required, but not provided by server.          | TLS         | does not offer
			08000 | Trying to connect with ssl, but ssl not enabled in the server | TLS         | does not offer
			08006 | Could not open SSL root certificate file root.crt.            | TLS         | TLS handshake
			08006 | The hostname db could not be verified by hostnameverifier V.  | TLS         | TLS handshake
			08004 | SCRAM-based authentication, but no password was provided.     | CREDENTIALS | a password
			08001 | Public Key Retrieval is not allowed                           | TLS         | public key
			08001 | Connection to SSL:5432 refused.                               | UNREACHABLE | no connection
			""")
	void refusalOfTheDriverIsNamed(String state, String message, Kind kind, String reason) {
		NodeProblem problem = DatabaseFailure.problem(new SQLException(message + " p1anted", state), false);
		assertThat(problem.kind()).isEqualTo(kind);
		assertThat(problem.reason()).contains(reason).doesNotContain("p1anted");
	}

	@Test
	void unsupportedDatabaseOffersOtherStores() throws Exception {
		Constructor<UnsupportedDatabaseException> create = UnsupportedDatabaseException.class
			.getDeclaredConstructor(String.class);
		create.setAccessible(true);
		assertThat(DatabaseFailure.problem(create.newInstance("Abacus"), true).remedy()).contains("another store");
	}

	@Test
	void encryptedConnectionThatBreaksIsNoProblemOfTls() {
		SQLException refused = new SQLException("", "08006", new SSLHandshakeException(""));
		SQLException broken = new SQLException("", "08006", new SSLException("Connection reset"));
		assertThat(DatabaseFailure.problem(refused, false).kind()).isEqualTo(Kind.TLS);
		assertThat(DatabaseFailure.problem(broken, false).kind()).isEqualTo(Kind.UNREACHABLE);
	}

}
