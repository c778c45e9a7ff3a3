/**
 * This package is internal and may change in any version.
 * <p>
 * Keeps a locked method from working on data that its caller has read before the lock.
 * Begin with {@link io.quorumlock.spring.reads.SessionCacheRefresher}.
 */
@NullMarked
package io.quorumlock.spring.reads;

import org.jspecify.annotations.NullMarked;
