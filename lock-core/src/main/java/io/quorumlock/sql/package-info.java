/**
 * This package is internal and may change in any version.
 * <p>
 * Looks at the application's own database connections, for the fence and for the refresh
 * of entities. Begin with {@link ConnectionUrls}.
 */
@NullMarked
package io.quorumlock.sql;

import org.jspecify.annotations.NullMarked;
