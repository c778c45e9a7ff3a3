package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.quorumlock.testing.Tokens;
import io.quorumlock.time.Ticker;

/** A monotonic clock that only the test advances. */
record ManualTicker(AtomicLong time) implements Ticker {

	ManualTicker() {
		this(new AtomicLong());
	}

	void advance(Duration duration) {
		this.time.addAndGet(duration.toNanos());
	}

	@Override
	public long nanos() {
		return this.time.get();
	}

	@Override
	public long wallMicros() {
		return Tokens.now();
	}

}
