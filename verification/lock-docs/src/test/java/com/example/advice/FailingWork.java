package com.example.advice;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;

import static org.assertj.core.api.Assertions.assertThat;

/** Work that always fails, and notes the token of the lock under which it was tried. */
class FailingWork {

	private final List<FencingToken> tokens = new ArrayList<>();

	public List<FencingToken> tokens() {
		return this.tokens;
	}

	void fail() {
		assertThat(Lease.current().isHeld()).isTrue();
		this.tokens.add(Lease.current().fencingToken());
		throw new IllegalStateException("The bank does not answer");
	}

}
