/**
 * The keys with which a locked method excludes instances of earlier versions. Begin with
 * {@link LegacyArrayKeys}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.legacy;

import org.jspecify.annotations.NullMarked;
