/**
 * This package is internal and may change in any version.
 * <p>
 * Campaigns for the roles of annotated methods, and runs these methods on the leader
 * only. Begin with {@code LeaderWorkSource}.
 * <p>
 * The aspect that intercepts the annotation is
 * {@link io.quorumlock.spring.method.call.LockAspect}, in another package.
 */
@NullMarked
package io.quorumlock.spring.leader;

import org.jspecify.annotations.NullMarked;
