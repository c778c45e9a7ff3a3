package io.quorumlock.node;

/**
 * The incarnation marker, which is the evidence that a node has lost no data. The node
 * writes a marker when an {@link Incarnation} begins, and stores it with the grants, so
 * that the marker is lost whenever the grants are. The marker also records values that
 * neither replication nor a backup carries over, so a copied marker does not match the
 * server that it was copied to. {@link NodeRules#forgotten} makes the comparison.
 *
 * @param startedAt the beginning of the incarnation, in microseconds of the node's clock
 * @param run a value that changes when the server restarts and may have lost its latest
 * writes
 * @param data a value that changes when the data comes from another server or a backup
 */
public record IncarnationMarker(long startedAt, String run, String data) {

}
