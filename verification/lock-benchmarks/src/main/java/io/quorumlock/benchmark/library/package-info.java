/**
 * This library and those that it is compared with, behind one interface. Begin with
 * {@link LockClient}.
 */
@NullMarked
package io.quorumlock.benchmark.library;

import org.jspecify.annotations.NullMarked;
