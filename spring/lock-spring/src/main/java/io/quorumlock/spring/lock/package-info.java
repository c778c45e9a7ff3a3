/**
 * The API of observe mode ({@code lock.mode=observe}), which reports the calls that a
 * lock would have blocked. Begin with {@link LockWouldHaveBlocked}.
 */
@NullMarked
package io.quorumlock.spring.lock;

import org.jspecify.annotations.NullMarked;
