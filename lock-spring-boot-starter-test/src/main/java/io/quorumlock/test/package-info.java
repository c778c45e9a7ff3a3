/**
 * Test support for locks and leader election. It runs the production code with an
 * in-memory store and virtual time. Begin with {@link TestLocks}.
 */
@NullMarked
package io.quorumlock.test;

import org.jspecify.annotations.NullMarked;
