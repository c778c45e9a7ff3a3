/**
 * Runs message listener containers, and other components that can be started and stopped,
 * only on the leader. Begin with {@link LeaderContainers}.
 */
@NullMarked
package io.quorumlock.listener;

import org.jspecify.annotations.NullMarked;
