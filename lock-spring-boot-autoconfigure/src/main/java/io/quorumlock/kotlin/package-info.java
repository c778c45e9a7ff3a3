/**
 * Extension functions for Kotlin. Begin with {@link LockManagerExtensions}. They need
 * {@code kotlinx-coroutines-core}.
 */
@NullMarked
package io.quorumlock.kotlin;

import org.jspecify.annotations.NullMarked;
