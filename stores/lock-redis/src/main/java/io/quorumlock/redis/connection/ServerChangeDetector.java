package io.quorumlock.redis.connection;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.redis.script.ServerError;
import io.quorumlock.redis.script.ServerInfo;

/**
 * Ends a connection whose server is no longer the primary that the handshake has found.
 * <p>
 * A proxy may lead an open connection to another server. Old and new connections then
 * pass different run ids to the script, which takes each change for a restart, so the
 * quarantine would never end. Whenever the server has begun a new incarnation, this class
 * therefore asks for the run id again. Used on the engine's thread only.
 */
final class ServerChangeDetector {

	private static final long UNKNOWN = -1;

	private final Supplier<CompletionStage<String>> info;

	private final Consumer<NodeProblem> end;

	private long incarnation = UNKNOWN;

	private boolean asking;

	/**
	 * Creates the detector of one connection.
	 * @param info sends {@code INFO}, and completes on the engine's thread
	 * @param end ends the connection for a reason
	 */
	ServerChangeDetector(Supplier<CompletionStage<String>> info, Consumer<NodeProblem> end) {
		this.info = info;
		this.end = end;
	}

	/** Reads the answers to a batch that was sent with the given run id. */
	void inspect(List<Answer> answers, String run) {
		for (Answer answer : answers) {
			if (answer instanceof Answer.Failed failed && failed.reason().equals(ServerError.REPLICA)) {
				// With Sentinels, the next connection reaches the new primary
				this.end.accept(new NodeProblem(NodeProblem.Kind.OTHER, ServerError.REPLICA));
				return;
			}

			if (answer instanceof Answer.VotingStatus status) {
				seen(status.incarnation(), run);
			}
			else if (answer instanceof Answer.RollCallStatus call) {
				seen(call.status().incarnation(), run);
			}
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void seen(long present, String run) {
		boolean isNew = this.incarnation != UNKNOWN && this.incarnation != present;
		this.incarnation = present;
		if (isNew && !this.asking) {
			this.asking = true;
			this.info.get().whenComplete((text, failure) -> {
				this.asking = false;
				if (failure == null && !run.equals(ServerInfo.parse(text).values().get("run_id"))) {
					this.end.accept(NodeProblem.unreachable("another server has taken over behind the connection"));
				}
			});
		}
	}

}
