package io.quorumlock.node;

/** A server that cannot be a voting node, and what to do about it. */
public final class UnfitServerException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final NodeProblem.Kind kind;

	/** The message says the problem and what to do, without secrets. */
	public UnfitServerException(NodeProblem.Kind kind, String message) {
		super(message);
		this.kind = kind;
	}

	public NodeProblem problem() {
		return new NodeProblem(this.kind, String.valueOf(getMessage()));
	}

}
