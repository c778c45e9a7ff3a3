/**
 * Real servers, faulty networks and patience, for the tests of all modules. Begin with
 * {@link Patience}.
 */
@NullMarked
package io.quorumlock.testkit;

import org.jspecify.annotations.NullMarked;
