package io.quorumlock.spring.fencing;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockAccess;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.time.Ticker;
import org.slf4j.Logger;

import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.data.redis.connection.ClusterSlotHashUtil;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.ZSetOperations;
import org.springframework.data.redis.core.script.RedisScript;

/**
 * Writes values to Redis, and refuses a write from a former holder of a lock. Call it
 * from a locked method: <pre>
 * &#064;DistributedLock(name = "prices", key = "#article")
 * public void update(String article, String price) {
 *     this.fencedRedis.set("price:" + article, price);
 * }
 * </pre>
 * <p>
 * Next to each value, this class keeps a Redis key with the highest fencing token that
 * has written the value. That key stays for at least a week after its token was first
 * seen, and later writes remove it. It has no Redis expiry, because a server that is
 * short of memory may evict keys that have one. Instead, the sorted set
 * {@code lock:fences} lists these keys. Whenever this class creates such a key, it
 * removes a few keys whose token has not changed for a week. Thread-safe.
 */
public final class FencedRedis {

	private static final Duration RETENTION = Duration.ofDays(7);

	private static final Logger logger = Loggers.get(FencedRedis.class);

	/**
	 * The sorted set of all keys that hold a highest token. Each member is a token and a
	 * key, and its score is the time at which the key had that token.
	 */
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

	private final WarnOnce warnOnce = new WarnOnce(logger);

	/**
	 * Creates an instance that uses the system clock. This constructor is internal and
	 * may change in any version.
	 * @param redis the template for the Redis that holds the values
	 * @hidden
	 */
	public FencedRedis(StringRedisTemplate redis) {
		this(redis, Ticker.system());
	}

	/**
	 * Creates an instance that uses the given clock to decide which tokens are old. This
	 * constructor is internal and may change in any version.
	 * @param redis the template for the Redis that holds the values
	 * @param ticker the clock
	 * @hidden
	 */
	public FencedRedis(StringRedisTemplate redis, Ticker ticker) {
		this.redis = redis;
		this.ticker = ticker;
	}

	/**
	 * Sets a value with the token of the {@linkplain Lease#current() current lease},
	 * unless a later holder of the lock has already set it. All code that sets this value
	 * must use the same lock.
	 * @param key the Redis key
	 * @param value the value
	 * @throws LeaseLostException if a later holder has set the value
	 * @throws IllegalStateException if the lock has more than one permit, or is held as
	 * {@link LockAccess#SHARED SHARED}
	 */
	public void set(String key, String value) {
		Lease lease = Lease.current();
		if (lease.permits() > 1) {
			throw new IllegalStateException("Lock '" + lease.lock() + "' has " + lease.permits()
					+ " permits, but fencing needs a single holder. Set '" + key + "' under a lock without permits");
		}
		if (lease.access() == LockAccess.SHARED) {
			throw new IllegalStateException("Lock '" + lease.lock() + "' is held as SHARED, but fencing needs a single "
					+ "holder. Set '" + key + "' in a call with the access EXCLUSIVE");
		}
		if (!set(key, value, lease.fencingToken())) {
			throw new LeaseLostException(lease.lock(), Duration.ZERO, lease.fencingToken(),
					"has ended, as a later holder has set '" + key + "'");
		}
	}

	/**
	 * Records a token as the highest one for a name, unless a higher token is already
	 * recorded. You can pass this method to a {@link FencingTokenFilter}.
	 * @param name what the token protects, such as the name of a lock
	 * @param token the fencing token
	 * @return {@code true} if the token was accepted, or {@code false} if a higher token
	 * is recorded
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
			// A key with a stray brace cannot serve as a hash tag. Use a number that
			// hashes to the same slot instead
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
			throw new IllegalStateException("FencedRedis cannot check a fencing token inside a Redis transaction, "
					+ "because Redis answers only at its end. Give FencedRedis a StringRedisTemplate without "
					+ "transaction support");
		}
		if (raised == CREATED) {
			sweep(token + " " + keys.get(0));
		}
		return raised != REFUSED;
	}

	/**
	 * Adds a key to the index, and removes up to three keys whose token has not changed
	 * for a week.
	 */
	private void sweep(String created) {
		try {
			ZSetOperations<String, String> index = this.redis.opsForZSet();
			double now = (double) this.ticker.now().toEpochMilli();
			index.add(INDEX, created, now);
			for (String old : Objects.requireNonNull(index.rangeByScore(INDEX, 0, now - RETENTION.toMillis(), 0, 3))) {
				forget(old, index, now);
			}
		}
		catch (DataAccessException ex) {
			sweepFailed(ex);
		}
	}

	/** Removes the key that a member of the index names, unless its token has changed. */
	private void forget(String member, ZSetOperations<String, String> index, double now) {
		String[] parts = member.split(" ", 2);
		try {
			String later = (parts.length == 2) ? this.redis.execute(FORGET, List.of(parts[1]), parts[0]) : null;
			if (later != null) {
				index.add(INDEX, later + " " + parts[1], now);
			}
			index.remove(INDEX, member);
		}
		catch (DataAccessException ex) {
			if (isOutage(ex)) {
				throw ex;
			}
			// Try again in a week. The member would otherwise stay ahead of all others
			index.add(INDEX, member, now);
			sweepFailed(ex);
		}
	}

	/** An outage needs no warning here, because the application's own writes fail too. */
	private void sweepFailed(DataAccessException failure) {
		if (isOutage(failure) || !this.warnOnce.claim()) {
			logger.debug("Could not remove old fencing tokens from Redis", failure);
			return;
		}
		logger.warn("FencedRedis cannot remove old fencing tokens, so their keys pile up. Fencing still works. "
				+ "Allow the Redis user the commands ZADD, ZRANGEBYSCORE, ZREM and DEL on the key '{}' and on the "
				+ "keys that end with ':fence', and keep no other data under these keys", INDEX, failure);
	}

	private static boolean isOutage(DataAccessException failure) {
		return failure instanceof DataAccessResourceFailureException || failure instanceof TransientDataAccessException
				|| failure.getMostSpecificCause() instanceof IOException;
	}

	/**
	 * Returns the key that holds the highest token for a value. In Redis Cluster, it is
	 * in the same slot as the value's key.
	 */
	private static String fence(String key) {
		return (key.contains("{") ? key : "{" + key + "}") + ":fence";
	}

}
