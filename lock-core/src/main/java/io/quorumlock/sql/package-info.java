/**
 * Looks at the application's own database connections, for the fence and for the refresh
 * of entities. Begin with {@link ConnectionUrls}. Internal: may change in any version.
 */
@NullMarked
package io.quorumlock.sql;

import org.jspecify.annotations.NullMarked;
