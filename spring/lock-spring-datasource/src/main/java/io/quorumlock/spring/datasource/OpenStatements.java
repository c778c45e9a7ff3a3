package io.quorumlock.spring.datasource;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import org.springframework.jdbc.support.JdbcUtils;

/**
 * The statements that are open on a borrowed connection. The library keeps statements for
 * as long as it has their connection, and some pools, such as Agroal, report those that
 * are still open at its return as leaks.
 */
final class OpenStatements {

	private final List<Statement> statements = new ArrayList<>();

	/** Adds a statement, and forgets those that have been closed meanwhile. */
	synchronized void add(Statement statement) {
		this.statements.removeIf(OpenStatements::isClosed);
		this.statements.add(statement);
	}

	private static boolean isClosed(Statement statement) {
		try {
			return statement.isClosed();
		}
		catch (SQLException ex) {
			return true;
		}
	}

	synchronized void close() {
		// If the connection is lost, it still has to go back to its pool
		this.statements.forEach(JdbcUtils::closeStatement);
		this.statements.clear();
	}

}
