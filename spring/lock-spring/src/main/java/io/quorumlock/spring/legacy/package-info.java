/**
 * This package is internal and may change in any version.
 * <p>
 * The keys with which a locked method excludes instances of earlier versions. Begin with
 * {@link LegacyArrayKeys}.
 */
@NullMarked
package io.quorumlock.spring.legacy;

import org.jspecify.annotations.NullMarked;
