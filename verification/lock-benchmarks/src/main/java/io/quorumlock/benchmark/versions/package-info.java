/**
 * This version side by side with the last release. Begin with {@link VersionComparison}.
 */
@NullMarked
package io.quorumlock.benchmark.versions;

import org.jspecify.annotations.NullMarked;
