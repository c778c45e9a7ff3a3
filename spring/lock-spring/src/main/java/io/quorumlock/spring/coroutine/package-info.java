/**
 * This package is internal and may change in any version.
 * <p>
 * Carries leases from thread to thread with Kotlin coroutines. Begin with
 * {@link LeaseElement}.
 */
@NullMarked
package io.quorumlock.spring.coroutine;

import org.jspecify.annotations.NullMarked;
