package io.quorumlock.chaos;

import io.quorumlock.redis.script.LeaseScript;
import io.quorumlock.testkit.RedisServer;

/**
 * Counts the sessions that clients should not have left behind on a node, and with them
 * whatever they own.
 */
final class OrphanKeys {

	private static final String SCRIPT = "local count = 0 " + "for _, field in ipairs(redis.call('hkeys', '"
			+ LeaseScript.KEY + "')) do " + "if string.find(field, '^s:') then count = count + 1 end end return count";

	private OrphanKeys() {
	}

	static long count(RedisServer server) {
		return Long.parseLong(server.execute("EVAL \"" + SCRIPT + "\" 0").substring(1));
	}

}
