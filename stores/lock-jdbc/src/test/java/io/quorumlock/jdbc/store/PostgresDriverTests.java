package io.quorumlock.jdbc.store;

import java.net.URL;
import java.net.URLClassLoader;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;

import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.postgresql.jdbc.AutoSave;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link PostgresDriver}. */
class PostgresDriverTests {

	@Test
	@SuppressWarnings("try")
	void anotherCopyOfTheDriverOffersTheSame() throws Exception {
		URL[] jar = { PGConnection.class.getProtectionDomain().getCodeSource().getLocation() };
		try (URLClassLoader loader = new URLClassLoader(jar, ClassLoader.getPlatformClassLoader());
				PostgresDatabase database = PostgresDatabase.create();
				Connection connection = loader.loadClass("org.postgresql.Driver")
					.asSubclass(Driver.class)
					.getConstructor()
					.newInstance()
					.connect(database.url(), new Properties());
				Statement statement = connection.createStatement()) {
			PGConnection driver = PostgresDriver.of(connection);
			try (ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
				row.next();
				assertThat(driver.getBackendPID()).isEqualTo(row.getInt(1));
			}
			assertThat(NameColumnCodec.of("größe", connection)).isEqualTo("größe");
			driver.setAutosave(AutoSave.ALWAYS);
			try (PostgresAutosave ignored = PostgresAutosave.suspend(connection, Dialect.POSTGRESQL)) {
				assertThat(driver.getAutosave()).isEqualTo(AutoSave.NEVER);
			}
			assertThat(driver.getAutosave()).isEqualTo(AutoSave.ALWAYS);
			statement.execute("listen news");
			database.execute("notify news, 'free'");
			assertThat(driver.getNotifications(TestTimeouts.MILLIS)).extracting(PGNotification::getParameter)
				.containsExactly("free");
			statement.execute("do $$ begin raise warning 'late'; end $$");
			assertThat(PostgresDriver.routineOf(statement.getWarnings())).isEqualTo("exec_stmt_raise");
			connection.abort(Runnable::run);
			assertThatExceptionOfType(SQLException.class).isThrownBy(driver::getNotifications);
		}
	}

}
