/**
 * This package is internal and may change in any version.
 * <p>
 * Wires the lock provider for ShedLock into a Spring Boot application. Begin with
 * {@link ShedLockAutoConfiguration}.
 */
@NullMarked
package io.quorumlock.shedlock.autoconfigure;

import org.jspecify.annotations.NullMarked;
