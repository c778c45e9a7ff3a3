/**
 * This package is internal and may change in any version.
 * <p>
 * What the advice for annotated methods needs to know about jobs, which are scheduled
 * methods that run once for all instances. The module {@code lock-spring-jobs} implements
 * it. Begin with {@link JobSupport}.
 */
@NullMarked
package io.quorumlock.spring.method.job;

import org.jspecify.annotations.NullMarked;
