/**
 * This package is internal and may change in any version.
 * <p>
 * Copies the saved state to a Redis node that is new or has lost its data.
 * <p>
 * Begin with {@link StateSync}, which reads the {@link SyncRecord} of each node and asks
 * the {@link SyncRules} what to do. A {@link StateCopy} makes one pass over the state.
 * The design note "How locks work" gives the reason for each rule. Only the engine thread
 * uses these classes, unless a method says otherwise.
 */
@NullMarked
package io.quorumlock.quorum.sync;

import org.jspecify.annotations.NullMarked;
