/**
 * Starts and ends the observation of a call. Begin with {@link CallObservations}.
 * Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.observation.call;

import org.jspecify.annotations.NullMarked;
