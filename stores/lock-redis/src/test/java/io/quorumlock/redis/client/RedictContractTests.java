package io.quorumlock.redis.client;

import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;

/**
 * The contract and a sample of the random sequences on Redict.
 */
@Installed("redict-server")
class RedictContractTests extends LeaseScriptContractTests {

	@Override
	RedisServer server() {
		return RedisServer.start(RedisBinary.installed("redict-server").orElseThrow());
	}

}
