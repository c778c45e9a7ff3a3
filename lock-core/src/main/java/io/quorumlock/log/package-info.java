/**
 * This package is internal and may change in any version.
 * <p>
 * Keeps warnings from repeating. Begin with {@link WarnOnce}.
 */
@NullMarked
package io.quorumlock.log;

import org.jspecify.annotations.NullMarked;
