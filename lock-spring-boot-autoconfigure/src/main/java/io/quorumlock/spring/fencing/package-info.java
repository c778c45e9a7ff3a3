/**
 * Fencing for resources other than the application's database: requests to other
 * services, and values in Redis. Begin with {@link FencingTokenInterceptor}.
 */
@NullMarked
package io.quorumlock.spring.fencing;

import org.jspecify.annotations.NullMarked;
