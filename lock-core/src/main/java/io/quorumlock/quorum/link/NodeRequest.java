package io.quorumlock.quorum.link;

import java.util.function.Consumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;

/** An operation for a node, together with the receiver of its answers. */
public record NodeRequest(Operation operation, Consumer<Answer> reply) {

}
