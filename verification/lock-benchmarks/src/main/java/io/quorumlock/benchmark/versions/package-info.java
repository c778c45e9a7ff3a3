/**
 * This version side by side with the last release.
 */
@NullMarked
package io.quorumlock.benchmark.versions;

import org.jspecify.annotations.NullMarked;
