/**
 * Scheduled methods on real processes that fail: each time a method is due, one instance
 * runs it.
 */
@NullMarked
package io.quorumlock.verification.jobs.chaos;

import org.jspecify.annotations.NullMarked;
