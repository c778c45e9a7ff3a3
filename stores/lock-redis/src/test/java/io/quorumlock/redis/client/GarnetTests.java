package io.quorumlock.redis.client;

import java.util.HashSet;
import java.util.Set;

import io.quorumlock.redis.script.ServerInfo;
import io.quorumlock.redis.server.RedisNodeSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the warning about Garnet, which names its version in its reply to INFO. */
class GarnetTests {

	@ParameterizedTest
	@CsvSource({ "garnet_version, 1", "valkey_version, 0" })
	void onlyGarnetIsWarnedAboutAndOnlyOnce(String field, int warnings) {
		ServerInfo server = ServerInfo.parse(field + ":1.0.0\r\nrun_id:" + "a".repeat(40) + "\r\nrole:master\r\n");
		Set<String> known = new HashSet<>();
		try (LogRecorder log = new LogRecorder()) {
			server.requireFit("node-1", RedisNodeSettings.defaults(), known::add);
			server.requireFit("node-1", RedisNodeSettings.defaults(), known::add);
			assertThat(log.lines("io.quorumlock")).filteredOn((line) -> line.matches("WARN .*--lua-transaction-mode.*"))
				.hasSize(warnings);
		}
	}

}
