/**
 * Stores in Redis which servers each instance uses, so that instances with conflicting
 * lists of servers are detected. Begin with {@code ScriptNodeSetRegistry}. Internal,
 * except for {@link NodeSetConflict}: may change in any version.
 */
@NullMarked
package io.quorumlock.redis.nodeset;

import org.jspecify.annotations.NullMarked;
