/**
 * Carries leases from thread to thread with Kotlin coroutines. Begin with
 * {@link LeaseElement}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.coroutine;

import org.jspecify.annotations.NullMarked;
