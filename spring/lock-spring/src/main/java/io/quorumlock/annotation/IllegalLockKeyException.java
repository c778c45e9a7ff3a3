package io.quorumlock.annotation;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if the {@link DistributedLock#key()} expression gives no usable key for a call.
 * For example, the key is {@code null} or blank, is too long, or has no
 * {@code toString()} of its own. No lock was acquired, and the method did not run. On a
 * {@code @Validated} bean, a violation of the method's constraints takes precedence.
 * <p>
 * These keys are refused:
 * <ul>
 * <li>The key, or one of its elements, is {@code null}, blank or an empty array.
 * <li>The class of the key, or of one of its elements, does not override
 * {@code toString()}.
 * <li>The string of the key contains the address of an object, as that of a record with a
 * {@code byte[]} does. Equal data would then take different locks. If the declared type
 * already reveals this problem, the application fails to start.
 * <li>The call has an empty collection of keys, or more than 100 keys.
 * <li>A key has more than 1,000 characters. Use an id instead, or pass the long string as
 * a {@code byte[]}, which the library hashes: {@code #text.getBytes('UTF-8')}.
 * </ul>
 */
public final class IllegalLockKeyException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	private final String method;

	private final String expression;

	/**
	 * Creates an exception without a cause.
	 * @param method the annotated method, with its class
	 * @param expression the key expression
	 * @param problem what is wrong with the key, and what to do about it
	 */
	public IllegalLockKeyException(String method, String expression, String problem) {
		this(method, expression, problem, null);
	}

	/**
	 * Creates an exception with a cause.
	 * @param method the annotated method, with its class
	 * @param expression the key expression
	 * @param problem what is wrong with the key, and what to do about it
	 * @param cause the cause
	 */
	public IllegalLockKeyException(String method, String expression, String problem, @Nullable Throwable cause) {
		super("The lock key '" + expression + "' of " + method + " " + problem, cause);
		this.method = method;
		this.expression = expression;
	}

	/**
	 * Returns the annotated method whose key could not be used.
	 * @return the name of the method, with its class and its parameter types
	 */
	public String getMethod() {
		return this.method;
	}

	/**
	 * Returns the key expression of the annotation.
	 * @return the expression, with its placeholders resolved
	 */
	public String getExpression() {
		return this.expression;
	}

}
