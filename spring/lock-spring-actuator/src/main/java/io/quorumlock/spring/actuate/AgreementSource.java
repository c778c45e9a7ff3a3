package io.quorumlock.spring.actuate;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.QuorumHealth;
import io.quorumlock.node.set.NodeSetAgreement;
import io.quorumlock.time.Waits;

/** Asks the auto-configured store whether all instances use the same nodes and quorum. */
@FunctionalInterface
public interface AgreementSource {

	/** Asks the nodes that a health check has just found to be up. */
	CompletionStage<NodeSetAgreement> read(QuorumHealth health);

	/**
	 * Waits for a health check and then for the answer, but only for a second, because
	 * the rest of a response is needed most when the store hangs.
	 */
	default NodeSetAgreement await(CompletionStage<QuorumHealth> health) {
		CompletableFuture<NodeSetAgreement> answer = health.thenCompose(this::read)
			.exceptionally((failure) -> NodeSetAgreement.UNKNOWN)
			.toCompletableFuture();
		Waits.atMost(Duration.ofSeconds(1), answer);
		return answer.getNow(NodeSetAgreement.UNKNOWN);
	}

}
