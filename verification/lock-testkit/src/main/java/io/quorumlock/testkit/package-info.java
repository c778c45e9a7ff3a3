/**
 * Real servers, faulty networks and long timeouts, for the tests of all modules. Begin
 * with {@link TestTimeouts}.
 */
@NullMarked
package io.quorumlock.testkit;

import org.jspecify.annotations.NullMarked;
