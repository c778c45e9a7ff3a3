/**
 * Stores in Redis which servers each instance uses, so that instances with conflicting
 * lists of servers are detected. Begin with {@code ScriptNodeSetRegistry}. Internal: may
 * change in any version.
 */
@NullMarked
package io.quorumlock.redis.registry;

import org.jspecify.annotations.NullMarked;
