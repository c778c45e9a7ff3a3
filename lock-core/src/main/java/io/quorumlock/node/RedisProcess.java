package io.quorumlock.node;

/**
 * The process that an instance has found behind a Redis node.
 *
 * @param identity identifies the node for all instances, whatever they call it. It passes
 * from a process to its successor, so two processes may have the same identity
 * @param run the run id, which no other process has
 */
public record RedisProcess(String identity, String run) {
}
