package io.quorumlock.spring.fencing;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.time.Ticker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.connection.ClusterSlotHashUtil;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.ZSetOperations;
import org.springframework.data.redis.core.script.RedisScript;

/**
 * Writes values to Redis that a former holder of a lock can no longer change. Beside each
 * value, a key with the highest token so far is kept for at least a week after that token
 * was first seen. It has no expiry, as a server that is short of memory would evict it
 * then. Thread-safe.
 */
public final class FencedRedis {

	private static final Duration RETENTION = Duration.ofDays(7);

	private static final Logger logger = LoggerFactory.getLogger(FencedRedis.class);

	/** Each fence with a token, by the time at which it had that token. */
	private static final String INDEX = "lock:fences";

	private static final long REFUSED = 0;

	private static final long CREATED = 2;

	private static final RedisScript<Long> RAISE = RedisScript.of("""
			if tonumber(redis.call('get', KEYS[1]) or 0) > tonumber(ARGV[1]) then return 0 end
			local known = redis.pcall('pttl', KEYS[1]) == -1
			redis.call('set', KEYS[1], ARGV[1])
			if KEYS[2] then redis.call('set', KEYS[2], ARGV[2]) end
			return known and 1 or 2
			""", Long.class);

	private static final RedisScript<String> FORGET = RedisScript.of("""
			if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end
			return redis.call('get', KEYS[1])
			""", String.class);

	private final StringRedisTemplate redis;

	private final Ticker ticker;

	/**
	 * Values in a Redis.
	 * @param redis the Redis
	 */
	public FencedRedis(StringRedisTemplate redis) {
		this(redis, Ticker.system());
	}

	/**
	 * Creates an instance that tells the age of fences by the given clock.
	 * @param redis the Redis
	 * @param ticker the clock
	 */
	public FencedRedis(StringRedisTemplate redis, Ticker ticker) {
		this.redis = redis;
		this.ticker = ticker;
	}

	/**
	 * Sets a value under the {@linkplain Lease#current() current} lease, unless a later
	 * holder has set it. All who set it must do so under the same lock.
	 * @param key the key
	 * @param value the value
	 * @throws LeaseLostException if a later holder has set it
	 */
	public void set(String key, String value) {
		Lease lease = Lease.current();
		if (lease.permits() > 1) {
			throw new IllegalStateException("Lock '" + lease.lock() + "' has " + lease.permits()
					+ " permits, so its tokens fence nothing. Set the value under a lock without permits");
		}
		if (!set(key, value, lease.fencingToken())) {
			throw new LeaseLostException(lease.lock(), Duration.ZERO, lease.fencingToken(),
					"has ended, as a later holder has set '" + key + "'");
		}
	}

	/**
	 * Stores the highest token of a name, such as that of a lock.
	 * @param name the name
	 * @param token the token
	 * @return {@code false} if there is a higher one
	 */
	public boolean raise(String name, FencingToken token) {
		return run(List.of(fence(name)), token, "");
	}

	private boolean set(String key, String value, FencingToken token) {
		try {
			return run(List.of(fence(key), key), token, value);
		}
		catch (DataAccessException ex) {
			int slot = ClusterSlotHashUtil.calculateSlot(key);
			String reason = String.valueOf(ex.getMostSpecificCause().getMessage());
			if (slot == ClusterSlotHashUtil.calculateSlot(fence(key)) || !reason.contains("slot")) {
				throw ex;
			}
			// A key with a stray brace cannot be a hash tag, so a number stands for its
			// slot
			int tag = IntStream.iterate(0, (i) -> i + 1)
				.filter((i) -> ClusterSlotHashUtil.calculateSlot(Integer.toString(i)) == slot)
				.findFirst()
				.orElseThrow();
			return run(List.of("{" + tag + "}:fence:" + key, key), token, value);
		}
	}

	private boolean run(List<String> keys, FencingToken token, String value) {
		Long raised = this.redis.execute(RAISE, keys, token.toString(), value);
		if (raised == null) {
			throw new IllegalStateException("Redis answers only at the end of a transaction. Give FencedRedis a "
					+ "StringRedisTemplate without transaction support");
		}
		if (raised == CREATED) {
			sweep(token + " " + keys.get(0));
		}
		return raised != REFUSED;
	}

	/** Each new fence removes a few whose token has been the same for a week. */
	private void sweep(String created) {
		try {
			ZSetOperations<String, String> index = this.redis.opsForZSet();
			double now = (double) this.ticker.now().toEpochMilli();
			index.add(INDEX, created, now);
			for (String old : Objects.requireNonNull(index.rangeByScore(INDEX, 0, now - RETENTION.toMillis(), 0, 3))) {
				String[] parts = old.split(" ", 2);
				String later = this.redis.execute(FORGET, List.of(parts[1]), parts[0]);
				if (later != null) {
					index.add(INDEX, later + " " + parts[1], now);
				}
				index.remove(INDEX, old);
			}
		}
		catch (DataAccessException ex) {
			logger.debug("Old fences were not removed", ex);
		}
	}

	/** In the same slot of a cluster as the key itself. */
	private static String fence(String key) {
		return (key.contains("{") ? key : "{" + key + "}") + ":fence";
	}

}
