/**
 * The node on real databases.
 */
package io.quorumlock.jdbc.node;
