package io.quorumlock.testing;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

import io.quorumlock.time.Ticker;

/** A clock that moves only when a test says so. This class is thread-safe. */
public final class ManualTicker implements Ticker {

	private static final long EPOCH_MICROS = 1_800_000_000_000_000L;

	private final long startNanos;

	private final AtomicLong elapsedNanos = new AtomicLong();

	public ManualTicker() {
		this(0);
	}

	/** Creates a ticker whose monotonic clock begins at the given value. */
	public ManualTicker(long startNanos) {
		this.startNanos = startNanos;
	}

	public void advance(Duration time) {
		this.elapsedNanos.addAndGet(time.toNanos());
	}

	@Override
	public long nanos() {
		return this.startNanos + this.elapsedNanos.get();
	}

	@Override
	public long wallMicros() {
		return EPOCH_MICROS + this.elapsedNanos.get() / 1000;
	}

}
