/**
 * Starts the store and several instances of the order service, and stops them again.
 * Begin with {@link SampleLauncher}.
 */
@NullMarked
package io.quorumlock.sample.launcher;

import org.jspecify.annotations.NullMarked;
