/**
 * What the advice for annotated methods needs to know about jobs, which are scheduled
 * methods that run once for all instances. The module {@code lock-spring-jobs} implements
 * it. Begin with {@link JobSupport}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.method.job;

import org.jspecify.annotations.NullMarked;
