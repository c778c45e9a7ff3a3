/**
 * The configuration properties, and their conversion to the settings of the engine. Begin
 * with {@code LockProperties}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.properties;

import org.jspecify.annotations.NullMarked;
