/**
 * This package is internal and may change in any version.
 * <p>
 * The connections to one Redis server, from the login until they are lost and replaced.
 * Begin with {@link LettuceLeaseNode} and its design note.
 * <p>
 * A node has one {@code NodeConnection}, on which batches keep their order. To open it,
 * {@code LoginResolver} resolves the address and the credentials. {@code Handshake} then
 * identifies the server, checks that it is fit to vote, and loads the script.
 * {@code DeadConnectionDetector} detects a dead connection by its missing answers,
 * because TCP would keep it open for minutes. A {@code NodeConnection} is never
 * reconnected, but replaced in the background.
 * <p>
 * If {@code lock.parts} spreads the locks over the members of a Redis Cluster,
 * {@code ShardedNode} combines the parts into one node.
 */
@NullMarked
package io.quorumlock.redis.connection;

import org.jspecify.annotations.NullMarked;
