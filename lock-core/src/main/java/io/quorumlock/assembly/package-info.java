/**
 * Puts a lock manager together for programs that do not use Spring. Begin with
 * {@code LockAssembly}. This package is internal and may change in any version.
 */
@NullMarked
package io.quorumlock.assembly;

import org.jspecify.annotations.NullMarked;
