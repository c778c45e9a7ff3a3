/**
 * This package is internal and may change in any version.
 * <p>
 * The console, a web page that shows operators who holds and waits for locks, who leads,
 * how jobs are doing and which leases were lost. Begin with {@link LockConsoleEndpoint}.
 */
@NullMarked
package io.quorumlock.spring.actuate.console;

import org.jspecify.annotations.NullMarked;
