/**
 * The one source of time, randomness and threads for the Spring layer. Internal: may
 * change in any version.
 */
@NullMarked
package io.quorumlock.spring.time;

import org.jspecify.annotations.NullMarked;
