package io.quorumlock.redis.client;

import io.lettuce.core.RedisURI;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/**
 * All random sequences on the bundled Redis. {@link LeaseScriptContractTests} plays a
 * sample of them.
 */
@Tag("slow")
class RandomSequencesTests extends ScriptSequences {

	private final RedisServer server = RedisServer.shared();

	@BeforeEach
	void start() {
		// Otherwise a new node would be as old as the process of the server
		this.server.flushAll();
		connect(RedisURI.create(this.server.uri()));
	}

	@AfterEach
	void stop() {
		disconnect();
		this.server.close();
	}

}
