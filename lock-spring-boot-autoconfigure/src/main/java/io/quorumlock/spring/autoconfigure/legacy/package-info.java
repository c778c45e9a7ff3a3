/**
 * This package is internal and may change in any version.
 * <p>
 * Keeps the properties and bean names of earlier versions working. Begin with
 * {@link LegacyProperties} or {@link FormerBeanNames}.
 */
@NullMarked
package io.quorumlock.spring.autoconfigure.legacy;

import org.jspecify.annotations.NullMarked;
