package io.quorumlock.spring.fencing;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import io.quorumlock.FencingToken;

import org.springframework.web.util.UriUtils;

/**
 * The HTTP header {@code Fencing-Token}. Its value is the token, followed by the
 * URL-encoded names under which the store knows the lock, one for each key. The parts are
 * separated by semicolons.
 */
record FencingTokenHeader(FencingToken token, List<String> locks) {

	static final String NAME = "Fencing-Token";

	/**
	 * The header for the older leases of a call whose keys belong to several leases. It
	 * has one value of the same form for each lease, separated by commas. Versions up to
	 * 0.4 ignore it.
	 */
	static final String FURTHER = "Further-Fencing-Tokens";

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
