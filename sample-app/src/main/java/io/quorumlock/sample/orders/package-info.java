/**
 * A small order service, as a user of the starter would write it. Begin with
 * {@link OrderService}. Copy from here.
 */
@NullMarked
package io.quorumlock.sample.orders;

import org.jspecify.annotations.NullMarked;
