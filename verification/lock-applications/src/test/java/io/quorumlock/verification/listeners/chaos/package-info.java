/**
 * Message listeners in several JVMs on real brokers, while the leader changes and fails.
 */
@NullMarked
package io.quorumlock.verification.listeners.chaos;

import org.jspecify.annotations.NullMarked;
