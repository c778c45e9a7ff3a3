/**
 * This package is internal and may change in any version.
 * <p>
 * What the library needs to know about a Redis server: the lock script, its arguments and
 * replies, and the checks that a server is safe to use for locks. Begin with
 * {@code LeaseScript}.
 * <p>
 * The lock script is {@code lease-node.lua}, which implements the same rules as
 * {@code NodeRules}. That file has the operations that acquire, renew and release, and
 * lists the files that it includes for everything else.
 */
@NullMarked
package io.quorumlock.redis.script;

import org.jspecify.annotations.NullMarked;
