/**
 * Micrometer observations of annotated methods, for traces and metrics. Begin with
 * {@link LockObservation}. {@link CallObservation} and {@link CallObservations} are
 * internal and may change in any version.
 */
@NullMarked
package io.quorumlock.spring.observation;

import org.jspecify.annotations.NullMarked;
