package io.quorumlock;

import java.time.Duration;

/**
 * Thrown when a lease has ended although its holder still needs it. Another instance may
 * already hold the lock, so stop the work and do not write any more.
 * <p>
 * The message names the cause. Usually the lease could not be renewed in time, or it has
 * exceeded its maximum hold time; {@link LossCause} lists all causes of a loss. The
 * exception is also thrown when code uses a lease after releasing it.
 */
public final class LeaseLostException extends LockException {

	private static final long serialVersionUID = 1L;

	private final FencingToken token;

	private volatile boolean rolledBack;

	private volatile boolean transactionRolledBack;

	/**
	 * Creates an exception.
	 * @param lock the lock whose lease has ended
	 * @param elapsed how long ago the lock was acquired, or zero if that is unknown
	 * @param token the fencing token of the lease
	 * @param cause why the lease has ended, as a phrase such as "was released"
	 */
	public LeaseLostException(LockName lock, Duration elapsed, FencingToken token, String cause) {
		super("The lease on '" + lock + "' with token " + token
				+ (elapsed.isZero() ? " " : ", acquired " + elapsed.toMillis() + " ms ago, ") + cause
				+ ". Stop writing: another instance may hold the lock now", lock, elapsed);
		this.token = token;
	}

	/**
	 * Returns the fencing token of the lease that has ended.
	 * @return the fencing token
	 */
	public FencingToken getToken() {
		return this.token;
	}

	/**
	 * Returns whether the call is known to have been rolled back. That is so if the
	 * outermost locked method began its own blocking transaction with
	 * {@code @Transactional}, used no other transaction or {@code DataSource}, and the
	 * rollback succeeded. Other effects remain, such as an email or the work of another
	 * thread.
	 * @return {@code false} if some or all of the work may have been committed
	 */
	public boolean isRolledBack() {
		return this.rolledBack;
	}

	/**
	 * Records what has become of the call. This method is internal and may change in any
	 * version.
	 * @param rolledBack whether the call is known to have been rolled back
	 * @hidden
	 */
	public void setRolledBack(boolean rolledBack) {
		this.rolledBack = rolledBack;
	}

	/**
	 * Returns whether the only transaction of a block was rolled back. The block may
	 * still have sent statements outside of it. This method is internal and may change in
	 * any version.
	 * @return {@code false} if a transaction of the block may have been committed
	 * @hidden
	 */
	public boolean isTransactionRolledBack() {
		return this.transactionRolledBack;
	}

	/**
	 * Records what has become of the transaction of a block. This method is internal and
	 * may change in any version.
	 * @param transactionRolledBack whether its only transaction was rolled back
	 * @hidden
	 */
	public void setTransactionRolledBack(boolean transactionRolledBack) {
		this.transactionRolledBack = transactionRolledBack;
	}

}
