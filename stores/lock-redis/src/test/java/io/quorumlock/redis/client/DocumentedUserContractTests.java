package io.quorumlock.redis.client;

import io.lettuce.core.RedisURI;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.Tag;

/**
 * The contract for a user who may do no more than the reference says.
 */
@Tag("slow")
class DocumentedUserContractTests extends LeaseScriptContractTests {

	private final AclRule rule = AclRule.documented();

	@Override
	RedisServer server() {
		return this.rule.start(RedisBinary.preferred());
	}

	@Override
	RedisURI uri(RedisServer server) {
		return this.rule.uri(server);
	}

}
