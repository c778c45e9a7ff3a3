/**
 * This package is internal and may change in any version.
 * <p>
 * The configuration properties, and their conversion to the settings of the engine. Begin
 * with {@code LockProperties}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.properties;

import org.jspecify.annotations.NullMarked;
