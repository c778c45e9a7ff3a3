/**
 * Earlier versions of this library, for comparisons. Begin with {@link LibraryVersion}.
 */
@NullMarked
package io.quorumlock.benchmark.versions;

import org.jspecify.annotations.NullMarked;
