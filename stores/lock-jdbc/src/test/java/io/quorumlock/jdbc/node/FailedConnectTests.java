package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;

import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testkit.Await;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class FailedConnectTests {

	@Test
	void impossibleQuorumLeavesNoConnectionAndNoThread() throws SQLException {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:failedConnect");
		try (Connection own = database.getConnection(); Statement statement = own.createStatement()) {
			assertThatIllegalArgumentException()
				.isThrownBy(() -> JdbcLocks.connect(QuorumSettings.defaults("shop", "ann", 2), database,
						JdbcNodeSettings.defaults()))
				.withMessageContaining("quorum");
			Await.sparinglyUntil("the threads have ended",
					() -> Thread.getAllStackTraces()
						.keySet()
						.stream()
						.noneMatch((thread) -> !before.contains(thread) && thread.getName().startsWith("lock-")));
			try (ResultSet sessions = statement.executeQuery("select count(*) from information_schema.sessions")) {
				sessions.next();
				assertThat(sessions.getInt(1)).isOne();
			}
		}
	}

}
