package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.SQLException;

import org.postgresql.PGConnection;
import org.postgresql.jdbc.AutoSave;

/**
 * Switches the option {@code autosave} of the PostgreSQL driver off, until it is closed.
 * With that option, the driver sets a savepoint before each statement. A row is then
 * written by a subtransaction, so that its incarnation marker looks like a copy. And when
 * the driver releases its savepoint, it also releases those that the fence has set.
 */
public interface PostgresAutosave extends AutoCloseable {

	PostgresAutosave UNCHANGED = () -> {
	};

	/** Changes nothing on another database, or if the driver is out of reach. */
	static PostgresAutosave suspend(Connection connection, Dialect dialect) {
		try {
			return (dialect == Dialect.POSTGRESQL) ? OfDriver.suspend(connection) : UNCHANGED;
		}
		catch (SQLException | RuntimeException | NoClassDefFoundError ex) {
			return UNCHANGED;
		}
	}

	@Override
	void close();

	/** The part that needs the classes of the driver, which is optional. */
	final class OfDriver {

		private OfDriver() {
		}

		static PostgresAutosave suspend(Connection connection) throws SQLException {
			PGConnection driver = PostgresDriver.of(connection);
			AutoSave former = driver.getAutosave();
			if (former == AutoSave.NEVER) {
				return UNCHANGED;
			}
			driver.setAutosave(AutoSave.NEVER);
			return () -> driver.setAutosave(former);
		}

	}

}
