/**
 * Each library as its documentation recommends it, with the settings that make it safest.
 */
@NullMarked
package io.quorumlock.benchmark.contestant;

import org.jspecify.annotations.NullMarked;
