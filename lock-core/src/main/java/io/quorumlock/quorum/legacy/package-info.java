/**
 * This package is internal and may change in any version.
 * <p>
 * Lets a lock on an array exclude the instances of versions up to 0.3. Begin with
 * {@link LegacyKeyStrategy}. The package lies above the engine, which does not know it.
 */
@NullMarked
package io.quorumlock.quorum.legacy;

import org.jspecify.annotations.NullMarked;
