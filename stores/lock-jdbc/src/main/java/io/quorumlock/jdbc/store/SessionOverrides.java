package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Overrides the settings of a connection with which our statements would mean something
 * else. Closing restores them, because the connection may go back to a pool.
 */
public final class SessionOverrides implements AutoCloseable {

	/** The query of MySQL and MariaDB. The limit overrides that of the session. */
	private static final String VARIABLES = "select @@sql_safe_updates, concat(@@sql_select_limit), "
			+ "@@completion_type, @@sql_mode, @@character_set_client limit 1";

	private static final String NO_LIMIT = "18446744073709551615";

	private final Connection connection;

	private final PostgresAutosave autosave;

	/** The assignments that restore the variables that were changed. */
	private final List<String> former = new ArrayList<>();

	private final List<String> needed = new ArrayList<>();

	private String characterSet = "utf8";

	private SessionOverrides(Connection connection, Dialect dialect) {
		this.connection = connection;
		this.autosave = PostgresAutosave.suspend(connection, dialect);
	}

	public static SessionOverrides override(Connection connection, Dialect dialect) throws SQLException {
		SessionOverrides settings = new SessionOverrides(connection, dialect);
		if (dialect.isMySqlOrMariaDb()) {
			settings.overrideVariables();
		}
		return settings;
	}

	private void overrideVariables() throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.setMaxRows(0);
			try (ResultSet row = statement.executeQuery(VARIABLES)) {
				row.next();
				// The table of usage has one row, and is updated without its key
				require("sql_safe_updates", row.getBoolean(1) ? "1" : "0", "0");
				require("sql_select_limit", row.getString(2), NO_LIMIT);
				require("completion_type", row.getString(3), "NO_CHAIN");
				// The incarnation markers have an empty name
				List<String> modes = List.of(Objects.requireNonNullElse(row.getString(4), "").split(","));
				require("sql_mode", literal(modes.stream()),
						literal(modes.stream().filter((mode) -> !mode.equals("EMPTY_STRING_IS_NULL"))));
				this.characterSet = String.valueOf(row.getString(5));
			}
			set(this.needed);
		}
		catch (SQLException ex) {
			// A proxy may not know all of these variables
			if (!ServerIdentity.isRefusal(ex)) {
				throw ex;
			}
			this.former.clear();
		}
	}

	private static String literal(Stream<String> modes) {
		String list = modes.collect(Collectors.joining(","));
		return list.isEmpty() ? "0" : "'" + list + "'";
	}

	private void require(String variable, @Nullable String present, String value) {
		if (present != null && !present.equals(value)) {
			this.needed.add(variable + " = " + value);
			this.former.add(variable + " = " + present);
		}
	}

	/**
	 * Returns the character set in which the driver sends strings, if that is not
	 * Unicode. It cannot be overridden.
	 */
	public Optional<String> narrowCharacterSet() {
		return this.characterSet.startsWith("utf") ? Optional.empty() : Optional.of(this.characterSet);
	}

	private void set(List<String> assignments) throws SQLException {
		if (!assignments.isEmpty()) {
			PlainSql.execute(this.connection, "set " + String.join(", ", assignments));
		}
	}

	@Override
	public void close() throws SQLException {
		this.autosave.close();
		set(this.former);
	}

}
