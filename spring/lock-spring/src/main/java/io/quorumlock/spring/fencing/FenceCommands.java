package io.quorumlock.spring.fencing;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;

import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.RedisZSetCommands;
import org.springframework.data.redis.connection.ReturnType;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.DefaultScriptExecutor;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.serializer.RedisSerializer;

/**
 * Sends the commands of {@link FencedRedis}. Lettuce waits for a future, so each command
 * runs {@linkplain Waits#outsideCommonPool outside the common pool}. The caller's thread
 * chooses the connection and serializes the keys, because both may depend on its tenant.
 */
final class FenceCommands extends DefaultScriptExecutor<String> {

	private final StringRedisTemplate redis;

	private final String index;

	FenceCommands(StringRedisTemplate redis, String index) {
		super(redis);
		this.redis = redis;
		this.index = index;
	}

	<T> @Nullable T run(RedisScript<T> script, List<String> keys, Object... arguments) {
		return usesTemplate() ? this.redis.execute(script, keys, arguments) : execute(script, keys, arguments);
	}

	/** A subclass may change the keys, so it has to see the commands of every thread. */
	private boolean usesTemplate() {
		return !Waits.isOnCommonPool() || this.redis.getClass() != StringRedisTemplate.class;
	}

	@Override
	protected <T> T eval(RedisConnection connection, RedisScript<T> script, ReturnType type, int keys,
			byte[][] keysAndArguments, RedisSerializer<T> results) {
		return Waits.outsideCommonPool(() -> super.eval(connection, script, type, keys, keysAndArguments, results));
	}

	void addToIndex(String member, double score) {
		if (usesTemplate()) {
			this.redis.opsForZSet().add(this.index, member, score);
			return;
		}
		byte[] raw = members().serialize(member);
		onIndex((commands, key) -> commands.zAdd(key, score, raw));
	}

	void removeFromIndex(String member) {
		if (usesTemplate()) {
			this.redis.opsForZSet().remove(this.index, member);
			return;
		}
		byte[] raw = members().serialize(member);
		onIndex((commands, key) -> commands.zRem(key, raw));
	}

	List<String> firstOfIndex(int count, double maxScore) {
		if (usesTemplate()) {
			Set<String> members = this.redis.opsForZSet().rangeByScore(this.index, 0, maxScore, 0, count);
			return List.copyOf(Objects.requireNonNull(members));
		}
		Set<byte[]> found = onIndex((commands, key) -> commands.zRangeByScore(key, 0, maxScore, 0, count));
		return Objects.requireNonNull(found)
			.stream()
			.map((raw) -> Objects.requireNonNull(members().deserialize(raw)))
			.toList();
	}

	private <T> @Nullable T onIndex(BiFunction<RedisZSetCommands, byte[], T> command) {
		byte[] key = ofStrings(this.redis.getKeySerializer()).serialize(this.index);
		return this.redis.execute(
				(connection) -> Waits.outsideCommonPool(() -> command.apply(connection.zSetCommands(), key)), true);
	}

	private RedisSerializer<String> members() {
		return ofStrings(this.redis.getValueSerializer());
	}

	@SuppressWarnings("unchecked")
	private static RedisSerializer<String> ofStrings(@Nullable RedisSerializer<?> serializer) {
		return (RedisSerializer<String>) Objects.requireNonNull(serializer);
	}

}
