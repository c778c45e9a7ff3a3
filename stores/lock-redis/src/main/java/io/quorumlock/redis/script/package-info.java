/**
 * What the library needs to know about a Redis server: the lock script, its arguments and
 * replies, and the checks that a server is safe to use for locks. Begin with
 * {@code LeaseScript}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.redis.script;

import org.jspecify.annotations.NullMarked;
