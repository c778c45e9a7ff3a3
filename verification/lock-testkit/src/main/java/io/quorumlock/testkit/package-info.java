/**
 * Real servers, faulty networks and patience, for the tests of all modules.
 */
@NullMarked
package io.quorumlock.testkit;

import org.jspecify.annotations.NullMarked;
