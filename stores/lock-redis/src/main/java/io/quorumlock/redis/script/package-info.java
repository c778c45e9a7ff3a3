/**
 * This package is internal and may change in any version.
 * <p>
 * What the library needs to know about a Redis server: the lock script, its arguments and
 * replies, and the checks that a server is safe to use for locks. Begin with
 * {@code LeaseScript}.
 * <p>
 * The lock script is {@code lease-node.lua}, which implements the same rules as
 * {@code NodeRules}. It includes {@code status-rules.lua}, {@code node-metadata.lua} and
 * {@code membership-rules.lua}, which translate {@code StatusRules} and
 * {@code MembershipRules}, and describe what they store. {@code arrival-rules.lua}
 * handles instances that change their server, and {@code sync-rules.lua} copies the saved
 * state between nodes.
 */
@NullMarked
package io.quorumlock.redis.script;

import org.jspecify.annotations.NullMarked;
