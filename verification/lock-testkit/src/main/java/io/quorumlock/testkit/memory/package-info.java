/**
 * Lets chosen allocations of the library fail, as they would on a full heap.
 */
@NullMarked
package io.quorumlock.testkit.memory;

import org.jspecify.annotations.NullMarked;
