/**
 * This package is internal and may change in any version.
 * <p>
 * Starts and ends the observation of a call. Begin with {@link CallObservations}.
 */
@NullMarked
package io.quorumlock.spring.observation.call;

import org.jspecify.annotations.NullMarked;
