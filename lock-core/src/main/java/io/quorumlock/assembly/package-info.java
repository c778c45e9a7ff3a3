/**
 * This package is internal and may change in any version.
 * <p>
 * Puts a lock manager together for programs that do not use Spring. Begin with
 * {@code LockAssembly}.
 */
@NullMarked
package io.quorumlock.assembly;

import org.jspecify.annotations.NullMarked;
