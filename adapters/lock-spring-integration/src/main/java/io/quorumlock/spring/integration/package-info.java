/**
 * A {@code LockRegistry} for Spring Integration that is backed by this library's locks.
 * Begin with {@link QuorumLockRegistry}.
 */
@NullMarked
package io.quorumlock.spring.integration;

import org.jspecify.annotations.NullMarked;
