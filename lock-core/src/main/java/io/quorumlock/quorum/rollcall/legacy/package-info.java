/**
 * This package is internal and may change in any version.
 * <p>
 * Lets the roll call run beside instances of earlier versions. Begin with
 * {@link ProtocolFlagDelay}.
 */
@NullMarked
package io.quorumlock.quorum.rollcall.legacy;

import org.jspecify.annotations.NullMarked;
