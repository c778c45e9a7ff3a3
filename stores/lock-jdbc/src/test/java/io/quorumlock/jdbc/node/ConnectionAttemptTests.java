package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ConnectionAttemptTests {

	@Test
	void failureJustAfterTheTimeoutIsAnSqlException() {
		SQLException refused = new SQLException("on purpose");
		CompletableFuture<Connection> late = new CompletableFuture<>() {

			@Override
			public boolean completeExceptionally(Throwable timeout) {
				super.completeExceptionally(refused);
				return super.completeExceptionally(timeout);
			}

		};
		assertThatThrownBy(() -> new ConnectionAttempt(late).await(Duration.ZERO)).isSameAs(refused);
	}

}
