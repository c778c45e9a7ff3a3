package com.example.migrating.rollout;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

import io.quorumlock.testkit.junit.RealTime;

/** A clock that runs as the real one does, and that a test can set. */
@RealTime
final class JumpingClock extends Clock {

	private volatile Duration offset = Duration.ZERO;

	void jumpTo(Instant time) {
		this.offset = Duration.between(Instant.now(), time);
	}

	@Override
	public Instant instant() {
		return Instant.now().plus(this.offset);
	}

	@Override
	public ZoneId getZone() {
		return ZoneOffset.UTC;
	}

	@Override
	public Clock withZone(ZoneId zone) {
		return this;
	}

}
