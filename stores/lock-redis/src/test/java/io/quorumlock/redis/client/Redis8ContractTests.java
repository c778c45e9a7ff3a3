package io.quorumlock.redis.client;

import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;

/**
 * The contract and a sample of the random sequences on Redis 8.
 */
@Installed("redis-server-8")
class Redis8ContractTests extends LeaseScriptContractTests {

	@Override
	RedisServer server() {
		return RedisServer.start(RedisBinary.installed("redis-server-8").orElseThrow());
	}

}
