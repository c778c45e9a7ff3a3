package io.quorumlock.redis;

import io.quorumlock.testkit.RedisBinary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * The contract on Valkey, if it is installed.
 */
@Tag("once")
@Tag("slow")
@EnabledIf("isInstalled")
class ValkeyContractTests extends LettuceLeaseNodeContractTests {

	static boolean isInstalled() {
		return RedisBinary.installed("valkey-server").isPresent();
	}

	@Override
	RedisBinary binary() {
		return RedisBinary.installed("valkey-server").orElseThrow();
	}

}
