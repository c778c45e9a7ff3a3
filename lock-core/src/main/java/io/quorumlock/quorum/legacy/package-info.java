/**
 * This package is internal and may change in any version.
 * <p>
 * The parts of the engine that only let it run beside instances of earlier versions.
 * Begin with {@link LegacyKeyChoice}.
 */
@NullMarked
package io.quorumlock.quorum.legacy;

import org.jspecify.annotations.NullMarked;
