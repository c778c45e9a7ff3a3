package io.quorumlock.redis.connection;

import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quorumlock.time.Ticker;

/**
 * Records the tenure of a connection, which is until when an instance could renew leases
 * on one server. If its next connection leads to another server, it tells that server,
 * whose quarantine must not count from an earlier time. Used on the engine's thread only.
 */
final class ConnectionTenure {

	/** The arguments of an instance that comes from no other server. */
	static final List<String> NONE = List.of("", "", "0");

	private final Ticker ticker = Ticker.system();

	/** When the latest request that the server has answered as a primary was sent. */
	private long servedAt = now();

	private long endedAt;

	private boolean hasEnded;

	private boolean hasOutlivedSwitch;

	long now() {
		return this.ticker.nanos();
	}

	void served(long sentAt) {
		this.servedAt = sentAt;
	}

	/** Notes that the server still answered after a Sentinel had replaced it. */
	void outlivedSwitch() {
		this.hasOutlivedSwitch = true;
	}

	void ended() {
		this.endedAt = now();
		this.hasEnded = true;
	}

	/** Returns the first arguments of {@code arrive} in {@code arrival-rules.lua}. */
	List<String> arguments() {
		return List.of(millisSince(this.servedAt), this.hasEnded ? millisSince(this.endedAt) : "0",
				this.hasOutlivedSwitch ? "1" : "0");
	}

	private String millisSince(long nanos) {
		return Long.toString(TimeUnit.NANOSECONDS.toMillis(now() - nanos));
	}

}
