/**
 * Keeps warnings from repeating. Begin with {@link WarnOnce}. Internal: may change in any
 * version.
 */
@NullMarked
package io.quorumlock.log;

import org.jspecify.annotations.NullMarked;
