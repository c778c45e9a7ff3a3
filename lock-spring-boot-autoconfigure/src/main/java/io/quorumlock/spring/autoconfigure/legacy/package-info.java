/**
 * Keeps the properties of earlier versions working. Begin with {@link LegacyProperties}.
 * Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.legacy;

import org.jspecify.annotations.NullMarked;
