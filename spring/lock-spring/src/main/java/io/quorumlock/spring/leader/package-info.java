/**
 * Campaigns for the roles of annotated methods, and runs these methods on the leader
 * only. Begin with {@code LeaderWorkSource}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.leader;

import org.jspecify.annotations.NullMarked;
