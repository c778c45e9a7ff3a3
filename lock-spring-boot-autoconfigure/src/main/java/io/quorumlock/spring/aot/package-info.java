/**
 * This package is internal and may change in any version.
 * <p>
 * Hints for native images. Begin with {@code LockRuntimeHints}.
 */
@NullMarked
package io.quorumlock.spring.aot;

import org.jspecify.annotations.NullMarked;
