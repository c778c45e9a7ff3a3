/**
 * Turns the order service into an instance of the demo, with load, faults and reports to
 * the control room. Begin with {@link InstanceMain}.
 */
@NullMarked
package io.quorumlock.sample.instance;

import org.jspecify.annotations.NullMarked;
