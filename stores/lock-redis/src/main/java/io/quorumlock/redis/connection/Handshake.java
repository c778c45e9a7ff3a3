package io.quorumlock.redis.connection;

import java.util.concurrent.CompletionStage;

import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.redis.registry.ServerIdentityTracker;
import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.redis.script.ServerError;
import io.quorumlock.redis.script.ServerInfo;
import io.quorumlock.redis.server.RedisNodeSettings;

/**
 * The first commands on a new connection. They identify the server, check that it is safe
 * to use for locks, and load the script.
 */
final class Handshake {

	private Handshake() {
	}

	static CompletionStage<String> perform(RedisAsyncCommands<String, String> commands, String key, String node,
			RedisNodeSettings settings, ServerIdentityTracker servers) {
		CompletionStage<String> run = commands.info().thenApply((info) -> {
			ServerInfo server = ServerInfo.parse(info);
			String id = server.requireFit(node, settings);
			servers.claim(id, node);
			servers.setPersistent(node, "1".equals(server.values().get("aof_enabled")));
			return id;
		});
		CompletionStage<String> digest = commands.scriptLoad(LeaseScript.SOURCE);
		// Without operations, this only checks that the script may be run, and that the
		// key is ours
		CompletionStage<Object> rights = commands.evalsha(LeaseScript.DIGEST, ScriptOutputType.MULTI,
				new String[] { key });
		CompletionStage<String> fit = run.thenCombine(digest, (id, loaded) -> {
			if (!LeaseScript.DIGEST.equals(loaded)) {
				throw new UnfitServerException(NodeProblem.Kind.OTHER,
						"it has loaded a different script than the one sent");
			}
			return id;
		}).thenCombine(rights, (id, ignored) -> id);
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

}
