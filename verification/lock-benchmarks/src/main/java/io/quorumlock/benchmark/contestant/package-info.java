/**
 * Each library as its documentation recommends it, with the settings that make it safest.
 * Begin with {@link Contestant}.
 */
@NullMarked
package io.quorumlock.benchmark.contestant;

import org.jspecify.annotations.NullMarked;
