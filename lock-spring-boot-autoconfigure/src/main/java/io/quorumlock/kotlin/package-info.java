/**
 * Extension functions for Kotlin. They need {@code kotlinx-coroutines-core}.
 */
@NullMarked
package io.quorumlock.kotlin;

import org.jspecify.annotations.NullMarked;
