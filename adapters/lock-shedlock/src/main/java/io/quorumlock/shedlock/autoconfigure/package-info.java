/**
 * Wires the lock provider for ShedLock into a Spring Boot application. Begin with
 * {@link ShedLockAutoConfiguration}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.shedlock.autoconfigure;

import org.jspecify.annotations.NullMarked;
