/**
 * This package is internal and may change in any version.
 * <p>
 * Finds the schema in which an earlier version has created its tables. Begin with
 * {@link LegacyConnectionSettings}.
 */
@NullMarked
package io.quorumlock.spring.datasource.legacy;

import org.jspecify.annotations.NullMarked;
