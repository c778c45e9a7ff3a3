package io.quorumlock.spring.lock;

import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * An application event that is published in observe mode ({@code lock.mode=observe}) for
 * each call that its lock would have blocked. Listeners run on the thread of the call.
 * For a lost lease, they run on a callback thread of the library.
 *
 * @param lock the lock that the call asked for, without keys if its key was illegal
 * @param reason why the lock would have blocked the call
 * @param holder the id of the instance that held the lock, which may be this instance, or
 * {@code null} if the holder is not known
 * @param message the message of the exception that the caller would have received, or
 * {@code null} if there is none
 */
public record LockWouldHaveBlocked(LockName lock, BlockReason reason, @Nullable String holder,
		@Nullable String message) {

}
