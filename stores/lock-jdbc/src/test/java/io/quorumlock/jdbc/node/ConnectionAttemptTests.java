package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ConnectionAttemptTests {

	@Test
	void failureJustAfterTheTimeoutIsAnSqlException() {
		SQLException refused = new SQLException("on purpose");
		CompletableFuture<Connection> late = new CompletableFuture<>() {

			@Override
			public Connection get(long timeout, TimeUnit unit) throws TimeoutException {
				completeExceptionally(refused);
				throw new TimeoutException();
			}

		};
		assertThatThrownBy(() -> new ConnectionAttempt(late).await(TestTimeouts.LIMIT)).isSameAs(refused);
	}

}
