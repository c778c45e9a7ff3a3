package io.quorumlock.redis.connection;

import java.util.List;
import java.util.concurrent.CompletionStage;

import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.redis.registry.ServerIdentityTracker;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.script.ServerError;
import io.quorumlock.redis.script.ServerInfo;
import io.quorumlock.redis.server.RedisNodeSettings;
import org.slf4j.Logger;

/**
 * The first commands on a new connection. They identify the server, check that it is safe
 * to use for locks, and load the script.
 */
final class Handshake {

	private static final Logger logger = Loggers.get(Handshake.class);

	private static final List<Object> NO_DATA_ID = List.of("0");

	private Handshake() {
	}

	static CompletionStage<String> perform(RedisAsyncCommands<String, String> commands, String key, String node,
			RedisNodeSettings settings, ServerIdentityTracker servers) {
		CompletionStage<String> run = commands.info().thenApply((info) -> {
			ServerInfo server = ServerInfo.parse(info);
			String id = server.requireFit(node, settings, (risk) -> servers.addRisk(node, risk));
			servers.setClustered(node, "1".equals(server.values().get("cluster_enabled")));
			servers.claim(id, node);
			servers.setPersistent(node, "1".equals(server.values().get("aof_enabled")));
			return id;
		});
		CompletionStage<String> digest = commands.scriptLoad(LeaseScript.SOURCE);
		// Without arguments, this checks that the script may be run and that the key is
		// ours, and returns the id by which the script notices a failover
		CompletionStage<List<Object>> rights = commands.evalsha(LeaseScript.DIGEST, ScriptOutputType.MULTI,
				new String[] { key });
		CompletionStage<String> fit = run.thenCombine(digest, (id, loaded) -> {
			if (!LeaseScript.DIGEST.equals(loaded)) {
				throw new UnfitServerException(NodeProblem.Kind.OTHER,
						"it has loaded a different script than the one sent");
			}
			return id;
		}).thenCombine(rights, (id, dataId) -> {
			if (servers.setHidesFailovers(node, dataId.equals(NO_DATA_ID)) && key.equals(LeaseScript.KEY)
					&& settings.replicas() == 0) {
				warnOfHiddenFailovers(node);
			}
			return id;
		});
		// If another member of a Redis Cluster has the locks, the redirection takes
		// precedence over any other problem of this server
		return rights.handle((ignored, failure) -> {
			if (failure != null && ServerError.isForeignKey(String.valueOf(failure.getMessage()))) {
				throw new UnfitServerException(NodeProblem.Kind.REFUSED,
						"its key " + key + " contains other data than locks; " + ServerError.FOREIGN_KEY_REMEDY);
			}
			return LoginResolver.isMoved(failure) ? rights.thenApply((answer) -> "") : fit;
		}).thenCompose((result) -> result);
	}

	private static void warnOfHiddenFailovers(String node) {
		logger.atWarn()
			.addKeyValue("node", node)
			.log("The Redis server '{}' does not show scripts its replication id, so a failover goes unnoticed if a "
					+ "proxy keeps the connection open, as on Redis Cloud. Two instances can then hold the same lock "
					+ "for about one lease time. To prevent that, set lock.replicas to the number of replicas if the "
					+ "service supports WAIT, or keep the locks in your database (lock.nodes=datasource) or on "
					+ "independent servers. Otherwise, set lock.fence-transactions=true to protect your database",
					node);
	}

}
