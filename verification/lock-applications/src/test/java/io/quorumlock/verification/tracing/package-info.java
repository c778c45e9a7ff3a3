/**
 * What a tracing system sees: the work of the application, and none of the library's own
 * requests to the store.
 */
@NullMarked
package io.quorumlock.verification.tracing;

import org.jspecify.annotations.NullMarked;
