package io.quorumlock.spring.lock.key;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a key cannot work. The exception keeps the problem and the remedy apart,
 * because the report at startup shows them in different places.
 */
public final class WrongKeyException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	private final String problem;

	private final String remedy;

	private final boolean unknownMember;

	WrongKeyException(String problem, String remedy) {
		this(problem, remedy, false, null);
	}

	WrongKeyException(String problem, String remedy, Throwable cause) {
		this(problem, remedy, false, cause);
	}

	private WrongKeyException(String problem, String remedy, boolean unknownMember, @Nullable Throwable cause) {
		super(problem + ". " + remedy, cause);
		this.problem = problem;
		this.remedy = remedy;
		this.unknownMember = unknownMember;
	}

	/** Returns the exception for a property or a method that a type does not have. */
	static WrongKeyException unknownMember(String type, String member) {
		return new WrongKeyException(type + " has no '" + member + "'", "Use a public property or method of " + type,
				true, null);
	}

	/** Returns what is wrong, in words that can follow "cannot be used:". */
	public String getProblem() {
		return this.problem;
	}

	/** Returns a sentence that says how to correct the key. */
	public String getRemedy() {
		return this.remedy;
	}

	/** Returns whether the key names a property or a method that does not exist. */
	public boolean isUnknownMember() {
		return this.unknownMember;
	}

}
