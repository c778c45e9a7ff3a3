package io.quorumlock;

/**
 * Thrown when a request violates the application's lock policy, which the
 * {@code lock.policy.*} properties define. The store was not contacted, and the caller
 * does not hold the lock.
 * <p>
 * The policy is applied as follows:
 * <ul>
 * <li>Its limits also apply to default values, such as that of {@code lock.lease-time}.
 * <li>{@code names} and {@code refuse-undeclared} apply only to the names of locks, not
 * to keys or roles.
 * <li>With {@code refuse-undeclared}, a name must appear in an annotation or under
 * {@code lock.locks}. An annotation declares its name only when its bean is created. If
 * another bean locks that name during the startup, declare the name under
 * {@code lock.locks} as well.
 * <li>The module {@code lock-shedlock} uses the lock name {@code shedlock}, with
 * ShedLock's job names as keys. The module {@code lock-spring-integration} uses the name
 * of its registry, with the registry's locks as keys. Allow these names if you use the
 * modules.
 * <li>When Spring Integration waits for a lock without a time limit, it asks for a wait
 * time of 10 seconds again and again.
 * <li>The policy does not limit how long a lock is held, because each call of
 * {@link Lease#extend} restarts that time. To set a default limit, use
 * {@code lock.max-hold}.
 * <li>The policy does not apply when your code directly calls a {@link LockManager} that
 * you have created yourself.
 * </ul>
 */
public final class LockPolicyException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	private final String problem;

	private final String remedy;

	/**
	 * Creates an exception.
	 * @param problem what the policy does not allow
	 * @param remedy what to change so that the request is allowed
	 */
	public LockPolicyException(String problem, String remedy) {
		super(problem + ". " + remedy);
		this.problem = problem;
		this.remedy = remedy;
	}

	/**
	 * Returns how the request violates the policy.
	 * @return a phrase without a full stop
	 */
	public String getProblem() {
		return this.problem;
	}

	/**
	 * Returns what to change so that the request is allowed.
	 * @return a phrase without a full stop
	 */
	public String getRemedy() {
		return this.remedy;
	}

}
