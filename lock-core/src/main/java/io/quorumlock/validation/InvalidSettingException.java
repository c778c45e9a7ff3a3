package io.quorumlock.validation;

import java.io.Serializable;

/**
 * Thrown when a setting has an invalid value. The reason and the remedy put the names of
 * other settings in single quotes, so that the auto-configuration can replace them with
 * the names of properties. This class is internal.
 */
public final class InvalidSettingException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	private final Problem problem;

	public InvalidSettingException(String setting, Object value, String reason, String remedy) {
		super("'" + setting + "' is " + value + ", but " + reason + ". " + remedy);
		this.problem = new Problem(setting, value.toString(), reason, remedy);
	}

	public Problem problem() {
		return this.problem;
	}

	public record Problem(String setting, String value, String reason, String remedy) implements Serializable {
	}

}
