/**
 * This package is internal and may change in any version.
 * <p>
 * Keeps the log from blocking the library, and warnings from repeating. Begin with
 * {@link Loggers} and {@link WarnOnce}.
 */
@NullMarked
package io.quorumlock.log;

import org.jspecify.annotations.NullMarked;
