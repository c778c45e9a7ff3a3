package io.quorumlock.records.node;

import java.io.Serial;

import io.quorumlock.node.NodeProblem;
import org.jspecify.annotations.Nullable;

/** Thrown when a request to a {@link RecordStore} has failed. */
public final class RecordStoreException extends RuntimeException {

	@Serial
	private static final long serialVersionUID = 1L;

	private final NodeProblem.Kind kind;

	private final @Nullable String remedy;

	/**
	 * Creates an exception.
	 * @param reason the problem and what to change, as a phrase without secrets. It
	 * appears in the log, in the health details and in the failure analysis
	 * @param cause the failure of the driver. Only its type and stack trace are logged
	 */
	public RecordStoreException(NodeProblem.Kind kind, String reason, @Nullable Throwable cause) {
		this(new NodeProblem(kind, reason), cause);
	}

	/** Creates an exception for a problem, and keeps the remedy of that problem. */
	public RecordStoreException(NodeProblem problem, @Nullable Throwable cause) {
		super(problem.reason(), cause);
		this.kind = problem.kind();
		this.remedy = problem.remedy();
	}

	public NodeProblem problem() {
		return new NodeProblem(this.kind, String.valueOf(getMessage()), null, this.remedy);
	}

}
