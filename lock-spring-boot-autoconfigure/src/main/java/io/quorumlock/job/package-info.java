/**
 * What scheduled methods may ask about their runs, and how they are steered.
 */
@NullMarked
package io.quorumlock.job;

import org.jspecify.annotations.NullMarked;
