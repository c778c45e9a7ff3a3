package io.quorumlock.quorum.acquire;

import java.util.function.DoubleSupplier;

import io.quorumlock.time.Ticker;

/**
 * Proposes fencing tokens. A proposal is this instance's wall clock in microseconds, or
 * the next number above the tokens that were already used. The clock only makes it likely
 * that the first proposal is high enough. The nodes ensure that tokens rise, by refusing
 * a proposal that is too low.
 */
final class TokenClock {

	/**
	 * How far tokens and their blocks may lie ahead of the clock. This is small compared
	 * with the clock skew that the nodes accept, however many blocks stay unused.
	 */
	static final long HORIZON_MICROS = 1_000_000;

	/** How far a token may lie ahead of the clock so that it enters the queues. */
	private static final long MAX_LEAD_MICROS = 500_000;

	/** Over how many tokens the waiters spread while the clock cannot order them. */
	private static final long LINE_LENGTH = 256;

	/** Over how many tokens the waiters spread that return to the head of the line. */
	private static final long HEAD_LENGTH = 20_000;

	private final Ticker ticker;

	private long last;

	TokenClock(Ticker ticker) {
		this.ticker = ticker;
	}

	/**
	 * Returns a token above {@code seen}, which is the lock's highest known token or 0.
	 */
	long propose(long seen) {
		long now = this.ticker.wallMicros();
		// If the last token is beyond the horizon, the clock has been set back since
		long own = (this.last - now < HORIZON_MICROS) ? Math.max(now, this.last + 1) : now;
		if (own <= seen) {
			// Do not remember this token. One lock whose highest token ran ahead must not
			// drag the tokens of all other locks ahead of the nodes' clocks.
			return seen + 1;
		}
		this.last = own;
		return own;
	}

	/**
	 * Returns how many tokens to reserve, starting at {@code token}. The block has at
	 * least one token, and otherwise ends within the horizon.
	 */
	int block(long token, int requested) {
		long now = this.ticker.wallMicros();
		long room = now + HORIZON_MICROS - token;
		return (int) Math.max(1, Math.min(requested, room));
	}

	/**
	 * Returns how far a token must lie above the highest token to be still above it after
	 * some time, as far as that is allowed.
	 */
	long lead(long highestToken, long micros) {
		long now = this.ticker.wallMicros();
		long room = now + MAX_LEAD_MICROS - highestToken;
		return Math.max(0, Math.min(micros, room));
	}

	/**
	 * Returns how far above a lock's highest token a waiter returns to the line after it
	 * was overtaken. Those that have waited longer come first. They lie far apart, or the
	 * tokens that one of them reserves would overtake all others again. If the highest
	 * token is ahead of the clock, they stay within the line that {@link #distance}
	 * forms.
	 * @param chance a random number from 0 to 1
	 */
	long distanceAtHead(long highestToken, long waitedNanos, double chance) {
		// Falls from 1 to 0 in about two hours
		double youth = Math.max(0, 1 - Math.log1p(waitedNanos / 1e6) / 16);
		long length = (highestToken - this.ticker.wallMicros() < HEAD_LENGTH) ? HEAD_LENGTH : LINE_LENGTH / 4;
		return (long) (length * (0.8 * youth + 0.2 * chance));
	}

	/**
	 * Returns how far above a lock's highest token a waiter takes its place in line, or 0
	 * if the clock is above that token and thus gives the place. The package
	 * documentation explains the rule.
	 * @param rise how far the highest token has risen during the last round trip
	 * @param chance supplies a random number from 0 to 1
	 */
	long distance(long highestToken, long rise, long roundTripMicros, DoubleSupplier chance) {
		if (highestToken < this.ticker.wallMicros()) {
			return 0;
		}
		long limit = Math.min(roundTripMicros / 2, MAX_LEAD_MICROS);
		long line = Math.min(limit, LINE_LENGTH);
		return Math.min(limit, line + 2 * rise) - (long) (chance.getAsDouble() * line * 3 / 4);
	}

}
