package io.quorumlock.quorum.acquire;

import io.quorumlock.time.Ticker;

/**
 * Proposes fencing tokens: the clock of this instance in microseconds, or one above the
 * tokens already used. The clock only makes it likely that the first proposal is high
 * enough; the nodes ensure that tokens rise.
 */
final class TokenClock {

	/**
	 * How far tokens and blocks may lie ahead of the clock, in µs: little compared with
	 * the skew that nodes accept, however many blocks are left unused.
	 */
	private static final long HORIZON_MICROS = 1_000_000;

	private final Ticker ticker;

	private long last;

	TokenClock(Ticker ticker) {
		this.ticker = ticker;
	}

	/** A token above the highest one seen for the name, which is zero if none was. */
	long propose(long seen) {
		long now = this.ticker.wallMicros();
		// If it was further ahead, the clock was wrong and has been corrected since
		long own = (this.last - now < HORIZON_MICROS) ? Math.max(now, this.last + 1) : now;
		if (own <= seen) {
			// Only for that name: one fence that ran ahead must not drag the tokens of
			// all other names ahead of the nodes' clocks.
			return seen + 1;
		}
		this.last = own;
		return own;
	}

	/** How many to reserve from a token on: at least one, none far ahead of the clock. */
	int block(long token, int wanted) {
		long room = this.ticker.wallMicros() + HORIZON_MICROS - token;
		return (int) Math.max(1, Math.min(wanted, room));
	}

}
