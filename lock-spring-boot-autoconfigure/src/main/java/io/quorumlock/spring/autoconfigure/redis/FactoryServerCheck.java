package io.quorumlock.spring.autoconfigure.redis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.redis.script.ServerInfo;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * Finds out at startup whether the library would refuse the server of the application's
 * connection factory. An outage does not count, because it would send an instance to
 * another server than the instances that have started before it.
 */
final class FactoryServerCheck {

	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private FactoryServerCheck() {
	}

	/**
	 * Returns why the server would be refused, or {@code null} if it is fit or does not
	 * answer in time. Of a primary with replicas, the primary counts.
	 */
	static @Nullable String findRefusal(ApplicationFactory factory, boolean allowFailover, Executor executor) {
		List<CompletableFuture<ServerInfo>> answers = factory.addresses()
			.stream()
			.map((address) -> CompletableFuture.supplyAsync(() -> factory.readInfo(address), executor))
			.toList();
		Waits.atMost(TIMEOUT,
				CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new)).exceptionally((failure) -> null));
		List<ServerInfo> servers = answers.stream()
			.filter((answer) -> answer.isDone() && !answer.isCompletedExceptionally())
			.map(Waits::join)
			.toList();

		// A replica that lock.replicas demands may be missing only for a moment
		RedisNodeSettings settings = RedisNodeSettings.defaults().withFailover(allowFailover, 0);
		String refusal = null;
		for (ServerInfo server : servers) {
			try {
				server.requireFit(settings);
				return null;
			}
			catch (UnfitServerException ex) {
				// The primary may be a silent server, or the member to which a cluster
				// redirects
				boolean mayHavePrimary = servers.size() < answers.size()
						|| (allowFailover && "1".equals(server.values().get("cluster_enabled")));
				if (ex.problem().kind() != NodeProblem.Kind.REPLICA || (refusal == null && !mayHavePrimary)) {
					refusal = ex.getMessage();
				}
			}
		}
		return refusal;
	}

}
