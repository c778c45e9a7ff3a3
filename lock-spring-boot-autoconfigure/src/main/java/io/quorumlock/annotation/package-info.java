/**
 * The annotations {@link DistributedLock} and {@link LeaderOnly}, the values of their
 * attributes, and exceptions that calls of annotated methods throw. Begin with
 * {@link DistributedLock}.
 */
@NullMarked
package io.quorumlock.annotation;

import org.jspecify.annotations.NullMarked;
