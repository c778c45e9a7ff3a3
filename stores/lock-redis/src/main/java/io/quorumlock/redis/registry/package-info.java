/**
 * This package is internal and may change in any version.
 * <p>
 * Stores in Redis which servers each instance uses, so that instances with conflicting
 * lists of servers are detected. Begin with {@code ScriptNodeSetRegistry}.
 */
@NullMarked
package io.quorumlock.redis.registry;

import org.jspecify.annotations.NullMarked;
