/**
 * Lets chosen allocations of the library fail, as they would on a full heap. Begin with
 * {@link io.quorumlock.testkit.memory.FailingAllocationLoader}.
 */
@NullMarked
package io.quorumlock.testkit.memory;

import org.jspecify.annotations.NullMarked;
