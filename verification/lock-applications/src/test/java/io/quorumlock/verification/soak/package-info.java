/**
 * A soak of the Redis quorum on real processes. One server after the other fails as soon
 * as the health indicator allows it, and no caller may notice.
 */
@NullMarked
package io.quorumlock.verification.soak;

import org.jspecify.annotations.NullMarked;
