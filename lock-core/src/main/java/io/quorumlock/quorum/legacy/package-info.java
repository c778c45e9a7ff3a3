/**
 * The parts of the engine that only let it run beside instances of earlier versions.
 * Begin with {@link LegacyKeyChoice}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.quorum.legacy;

import org.jspecify.annotations.NullMarked;
