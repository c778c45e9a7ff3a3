package io.quorumlock.records.testing;

import java.time.Duration;

import io.quorumlock.time.Ticker;

/** A clock that moves only when a test says so. */
public final class ManualTicker implements Ticker {

	private static final long EPOCH_MICROS = 1_800_000_000_000_000L;

	private long nanos;

	public void advance(Duration time) {
		this.nanos += time.toNanos();
	}

	@Override
	public long nanos() {
		return this.nanos;
	}

	@Override
	public long wallMicros() {
		return EPOCH_MICROS + this.nanos / 1000;
	}

}
