/**
 * Measures how each library copes with a store that is slow, and with a burst of callers.
 * Begin with {@link Overloads}.
 */
@NullMarked
package io.quorumlock.benchmark.overload;

import org.jspecify.annotations.NullMarked;
