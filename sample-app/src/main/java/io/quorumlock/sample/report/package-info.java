/**
 * The reports that the instances send to the control room, one per line of output. Begin
 * with {@link Report}.
 */
@NullMarked
package io.quorumlock.sample.report;

import org.jspecify.annotations.NullMarked;
