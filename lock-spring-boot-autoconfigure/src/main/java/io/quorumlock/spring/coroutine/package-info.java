/**
 * Carries leases through the coroutines of Kotlin. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.coroutine;

import org.jspecify.annotations.NullMarked;
