/**
 * This package is internal and may change in any version.
 * <p>
 * Support for connecting to a node, shared by all stores: the state of the connection,
 * reconnecting, and the logging of failures. Begin with {@code NodeLifecycle}.
 */
@NullMarked
package io.quorumlock.node.connection;

import org.jspecify.annotations.NullMarked;
