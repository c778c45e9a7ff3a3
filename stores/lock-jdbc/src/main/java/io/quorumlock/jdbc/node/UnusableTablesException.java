package io.quorumlock.jdbc.node;

import java.io.Serial;
import java.sql.SQLException;

import io.quorumlock.node.NodeProblem;

/**
 * Thrown if the application cannot use the tables until an administrator has created
 * them, has granted privileges on them, or has finished other work on them.
 */
final class UnusableTablesException extends SQLException {

	@Serial
	private static final long serialVersionUID = 1L;

	private final transient NodeProblem problem;

	UnusableTablesException(NodeProblem problem, SQLException cause) {
		super(problem.reason(), cause.getSQLState(), cause);
		this.problem = problem;
	}

	/** Returns a failure that ends by itself, and so does not stop the startup. */
	static UnusableTablesException forNow(String reason, SQLException cause) {
		return new UnusableTablesException(new NodeProblem(NodeProblem.Kind.REFUSED, reason), cause);
	}

	NodeProblem problem() {
		return this.problem;
	}

}
