/**
 * What an instance does if its list of Redis servers conflicts with that of another
 * instance. Begin with {@link NodeSetConflict}.
 */
@NullMarked
package io.quorumlock.redis.nodeset;

import org.jspecify.annotations.NullMarked;
