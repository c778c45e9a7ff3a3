/**
 * Reads and saves the values of a job. Only this package knows their keys, including
 * those for version 0.3. Begin with {@code JobStateRepository}. Internal: may change in
 * any version.
 */
@NullMarked
package io.quorumlock.spring.schedule.repository;

import org.jspecify.annotations.NullMarked;
