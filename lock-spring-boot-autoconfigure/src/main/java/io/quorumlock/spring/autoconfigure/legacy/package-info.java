/**
 * This package is internal and may change in any version.
 * <p>
 * Keeps the properties of earlier versions working. Begin with {@link LegacyProperties}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.legacy;

import org.jspecify.annotations.NullMarked;
