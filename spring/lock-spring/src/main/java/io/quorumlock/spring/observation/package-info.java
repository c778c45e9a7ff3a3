/**
 * Micrometer observations of annotated methods, for traces and metrics. Begin with
 * {@link LockObservation}.
 */
@NullMarked
package io.quorumlock.spring.observation;

import org.jspecify.annotations.NullMarked;
