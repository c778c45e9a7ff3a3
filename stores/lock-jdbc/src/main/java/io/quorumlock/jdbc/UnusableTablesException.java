package io.quorumlock.jdbc;

import java.io.Serial;
import java.sql.SQLException;

import io.quorumlock.node.NodeProblem;

/**
 * Thrown if an administrator has to create the tables, or grant privileges on them,
 * before the application can use them.
 */
final class UnusableTablesException extends SQLException {

	@Serial
	private static final long serialVersionUID = 1L;

	private final transient NodeProblem problem;

	private UnusableTablesException(NodeProblem problem, SQLException cause) {
		super(problem.reason(), cause.getSQLState(), cause);
		this.problem = problem;
	}

	static UnusableTablesException missing(String script, String reason, SQLException cause) {
		return new UnusableTablesException(
				new NodeProblem(NodeProblem.Kind.TABLES, "the tables for locks are missing, and " + reason
						+ ". Create them with the script from the jar of lock-jdbc", script),
				cause);
	}

	static UnusableTablesException forbidden(String grants, SQLException cause) {
		return new UnusableTablesException(
				new NodeProblem(NodeProblem.Kind.GRANTS, "the user may not use the tables for locks. Let their owner "
						+ "grant select, insert, update and delete on them", grants),
				cause);
	}

	NodeProblem problem() {
		return this.problem;
	}

}
