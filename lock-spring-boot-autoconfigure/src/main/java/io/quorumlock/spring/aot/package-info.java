/**
 * Hints for native images. Begin with {@code LockRuntimeHints}. Internal: may change in
 * any version.
 */
@NullMarked
package io.quorumlock.spring.aot;

import org.jspecify.annotations.NullMarked;
