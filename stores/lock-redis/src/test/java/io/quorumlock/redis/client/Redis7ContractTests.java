package io.quorumlock.redis.client;

import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;

/**
 * The contract and a sample of the random sequences on Redis 7.
 */
@Installed("redis-server-7")
class Redis7ContractTests extends LeaseScriptContractTests {

	@Override
	RedisServer server() {
		return RedisServer.start(RedisBinary.installed("redis-server-7").orElseThrow());
	}

}
