package io.quorumlock.benchmark.contestant;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Setup;

import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.util.Assert;

/**
 * What people write themselves, after the pattern on the page of
 * <a href="https://redis.io/docs/latest/commands/set/">SET</a>: a random value, and a
 * script that deletes only that. The page itself advises against it.
 */
record SetNxLocks(StringRedisTemplate redis, @Nullable Duration expiry) implements Locks {

	private static final RedisScript<Long> RELEASE = RedisScript
		.of("return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1]) or 0", Long.class);

	SetNxLocks(Setup setup, boolean expires) {
		this(new StringRedisTemplate(setup.redis()), expires ? setup.lease() : null);
	}

	@Override
	public @Nullable Held acquire(String name) {
		String owner = UUID.randomUUID().toString();
		Boolean set = (this.expiry != null) ? this.redis.opsForValue().setIfAbsent(name, owner, this.expiry)
				: this.redis.opsForValue().setIfAbsent(name, owner);
		return !Boolean.TRUE.equals(set) ? null : new Held(0, () -> true, () -> Assert
			.state(Long.valueOf(1).equals(this.redis.execute(RELEASE, List.of(name), owner)), "The lock was lost"));
	}

}
