/**
 * This package is internal and may change in any version.
 * <p>
 * Campaigns for the roles of annotated methods, and runs these methods on the leader
 * only.
 * <p>
 * The aspect that intercepts {@code @LeaderOnly} is not in this package. Begin with
 * {@link io.quorumlock.spring.method.call.LockAspect}, which gets its lease from
 * {@code LeaderWorkSource} here.
 */
@NullMarked
package io.quorumlock.spring.leader;

import org.jspecify.annotations.NullMarked;
