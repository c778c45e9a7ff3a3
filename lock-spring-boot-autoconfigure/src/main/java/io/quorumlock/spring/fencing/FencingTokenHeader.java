package io.quorumlock.spring.fencing;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import io.quorumlock.FencingToken;

import org.springframework.web.util.UriUtils;

/**
 * The header with which a request identifies its lock: the token, and behind it the
 * encoded names by which nodes know the lock, one for each key.
 */
record FencingTokenHeader(FencingToken token, List<String> locks) {

	static final String NAME = "Fencing-Token";

	private static final String SEPARATOR = ";";

	static FencingTokenHeader parse(String value) {
		List<String> parts = Arrays.stream(value.split(SEPARATOR)).map(String::strip).toList();
		if (parts.size() < 2) {
			throw new IllegalArgumentException("There is no lock");
		}
		return new FencingTokenHeader(new FencingToken(Long.parseLong(parts.get(0))),
				parts.stream().skip(1).map((name) -> UriUtils.decode(name, StandardCharsets.UTF_8)).toList());
	}

	String value() {
		return this.token + this.locks.stream()
			.map((name) -> SEPARATOR + UriUtils.encode(name, StandardCharsets.UTF_8))
			.collect(Collectors.joining());
	}

}
