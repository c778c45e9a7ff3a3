package io.quorumlock.benchmark.operation;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.quorumlock.testkit.RedisServer;

/** Reads the counters of a Redis server. */
final class RedisInfo {

	private RedisInfo() {
	}

	/** Returns the sum of some fields of {@code INFO}. */
	static double sum(RedisServer server, String... fields) throws IOException {
		Map<String, String> info = server.info();
		return Stream.of(fields)
			.mapToDouble((field) -> Double.parseDouble(Objects.requireNonNull(info.get(field))))
			.sum();
	}

	/** Returns the bytes that the server has received and sent. */
	static double traffic(RedisServer server) throws IOException {
		return sum(server, "total_net_input_bytes", "total_net_output_bytes");
	}

}
