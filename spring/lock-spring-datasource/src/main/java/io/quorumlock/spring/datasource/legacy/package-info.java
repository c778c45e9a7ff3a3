/**
 * Finds the schema in which an earlier version has created its tables. Begin with
 * {@link LegacyConnectionSettings}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.spring.datasource.legacy;

import org.jspecify.annotations.NullMarked;
