package io.quorumlock.redis.script;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

import io.quorumlock.log.Loggers;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.redis.server.RedisNodeSettings;
import org.slf4j.Logger;

/**
 * The fields of a Redis server's reply to the {@code INFO} command.
 */
public record ServerInfo(Map<String, String> values) {

	private static final Logger logger = Loggers.get(ServerInfo.class);

	/**
	 * The prefix of the eviction policies that also delete keys without an expiry, such
	 * as the hash that holds the locks.
	 */
	private static final String UNSAFE_POLICIES = "allkeys-";

	/** Parses the reply to {@code INFO}. */
	public static ServerInfo parse(String info) {
		Map<String, String> values = new HashMap<>();
		info.lines().forEach((line) -> {
			int colon = line.indexOf(':');
			if (colon > 0) {
				values.put(line.substring(0, colon), line.substring(colon + 1).trim());
			}
		});
		return new ServerInfo(values);
	}

	/**
	 * Checks that the server is safe to use for locks, and warns of risky settings.
	 * @param isNew notes a risk, and tells whether it was not known before
	 * @return the run id of the server
	 * @throws UnfitServerException if the server must not be used
	 */
	public String requireFit(String node, RedisNodeSettings settings, Predicate<String> isNew) {
		requireFit(settings);
		warnOfRisks(node, settings, isNew);
		return value("run_id");
	}

	/**
	 * Checks that the server is safe to use for locks, and logs nothing.
	 * @throws UnfitServerException if the server must not be used
	 */
	public void requireFit(RedisNodeSettings settings) {
		if (!value("run_id").matches("[0-9a-f]{40}")) {
			throw new UnfitServerException(NodeProblem.Kind.UNSUPPORTED,
					"it has no run_id, by which the library notices that locks were lost; such services, among them "
							+ "ElastiCache Serverless and Upstash, are not supported, so keep the locks in your "
							+ "application's database (lock.nodes=datasource) or in another store");
		}
		if (!"master".equals(value("role"))) {
			throw new UnfitServerException(NodeProblem.Kind.REPLICA,
					"it is a replica, which may not know of a grant yet; connect to a primary server, "
							+ "or list independent servers in lock.nodes");
		}
		if (!settings.failover() && "1".equals(value("cluster_enabled"))) {
			throw new UnfitServerException(NodeProblem.Kind.CLUSTER,
					"it is part of a Redis Cluster, which may fail over to a replica that does not know of a grant; "
							+ "list independent servers in lock.nodes, or list only one member of the cluster and "
							+ "accept that risk with lock.allow-failover");
		}
		String replicas = value("connected_slaves");
		if (!replicas.isEmpty() && Integer.parseInt(replicas) < settings.replicas()) {
			throw new UnfitServerException(NodeProblem.Kind.REFUSED, "it has " + replicas + " of the "
					+ settings.replicas() + " replicas that lock.replicas demands; repair the missing replicas");
		}
		String policy = value("maxmemory_policy");
		if (policy.startsWith(UNSAFE_POLICIES) && !"0".equals(value("maxmemory"))) {
			throw new UnfitServerException(NodeProblem.Kind.EVICTION, "its maxmemory-policy " + policy
					+ " deletes locks when memory runs short; set it to noeviction or a volatile one");
		}
	}

	private void warnOfRisks(String node, RedisNodeSettings settings, Predicate<String> isNew) {
		String replicas = value("connected_slaves");
		if (!settings.failover() && !replicas.isEmpty() && !replicas.equals("0") && isNew.test("replicas")) {
			logger.atWarn()
				.addKeyValue("node", node)
				.log("The Redis server '{}' has replicas. If a replica takes over, two instances may hold the same "
						+ "lock for a while. Set lock.allow-failover=true to accept that, or list independent servers "
						+ "in lock.nodes", node);
		}
		String policy = value("maxmemory_policy");
		if (policy.startsWith(UNSAFE_POLICIES) && isNew.test(policy)) {
			logger.atWarn()
				.addKeyValue("node", node)
				.log("The Redis server '{}' has maxmemory-policy {}. Set it to noeviction or a volatile policy "
						+ "before you set maxmemory, or Redis deletes locks when memory runs short", node, policy);
		}
		if (this.values.containsKey("garnet_version") && isNew.test("garnet")) {
			logger.atWarn()
				.addKeyValue("node", node)
				.log("The server '{}' is Garnet, on which this library has never run. Unless Garnet is started with "
						+ "--lua-transaction-mode, its scripts are not atomic, and two instances may hold the same "
						+ "lock. The library cannot see that option. Check it, or use Redis or Valkey", node);
		}
	}

	private String value(String key) {
		return this.values.getOrDefault(key, "");
	}

}
