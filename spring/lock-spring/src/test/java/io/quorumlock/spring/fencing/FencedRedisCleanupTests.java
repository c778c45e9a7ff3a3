package io.quorumlock.spring.fencing;

import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;

import io.quorumlock.FencingToken;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.DefaultScriptExecutor;
import org.springframework.data.redis.core.script.RedisScript;

import static org.assertj.core.api.Assertions.assertThat;

/** How {@link FencedRedis} removes old tokens if something is in its way. */
class FencedRedisCleanupTests {

	private static final String INDEX = "lock:fences";

	private static final FencingToken TOKEN = new FencingToken(8);

	private final RedisServer server = RedisServer.start();

	private final LettuceConnectionFactory connections = started(this.server);

	private final StringRedisTemplate redis = new StringRedisTemplate(this.connections);

	private final FencedRedis fenced = new FencedRedis(this.redis);

	private final RecordedLog log = new RecordedLog(FencedRedis.class.getName());

	@AfterEach
	void close() {
		this.log.close();
		this.connections.destroy();
		this.server.close();
	}

	@Test
	void keyThatCannotBeRemovedDoesNotKeepTheOthers() {
		this.fenced.raise("old", TOKEN);
		this.redis.opsForList().leftPush("{list}:fence", "of the application");
		this.redis.opsForZSet().add(INDEX, "8 {list}:fence", 1);
		this.redis.opsForZSet().add(INDEX, "damaged", 2);
		this.redis.opsForZSet().add(INDEX, "8 {old}:fence", 3);
		assertThat(this.fenced.raise("new", TOKEN)).isTrue();
		assertThat(this.redis.keys("*:fence")).containsExactlyInAnyOrder("{list}:fence", "{new}:fence");
		assertThat(this.redis.opsForZSet().rangeByScore(INDEX, 0, 3)).isEmpty();
	}

	@Test
	void missingPermissionIsWarnedOfOnceAndTheRemedyHelps() {
		this.fenced.raise("old", TOKEN);
		this.redis.opsForZSet().add(INDEX, "8 {old}:fence", 1);
		this.server.execute("ACL SETUSER default -@sortedset -del");
		assertThat(this.fenced.raise("a", TOKEN)).isTrue();
		assertThat(this.fenced.raise("b", TOKEN)).isTrue();
		assertThat(this.log.lines()).filteredOn((line) -> line.startsWith("WARN"))
			.singleElement()
			.asString()
			.contains("ZADD, ZRANGEBYSCORE, ZREM and DEL");
		this.server.execute("ACL SETUSER default +zadd +zrangebyscore +zrem +del");
		this.fenced.raise("c", TOKEN);
		assertThat(this.redis.hasKey("{old}:fence")).isFalse();
	}

	@Test
	void subclassOfTheTemplateChoosesTheKeysOnTheCommonPoolToo() throws Exception {
		FencedRedis prefixed = new FencedRedis(new StringRedisTemplate(this.connections) {

			@Override
			public <T> T execute(RedisScript<T> script, List<String> keys, Object... arguments) {
				return super.execute(script, keys.stream().map("acme:"::concat).toList(), arguments);
			}

		});
		replaceOldTokenOnTheCommonPool(prefixed);
		assertThat(this.redis.keys("*:fence")).containsExactly("acme:{new}:fence");
	}

	@Test
	void scriptExecutorChoosesTheKeysOnTheCommonPoolToo() throws Exception {
		this.redis.setScriptExecutor(new DefaultScriptExecutor<>(this.redis) {

			@Override
			public <T> T execute(RedisScript<T> script, List<String> keys, Object... arguments) {
				return super.execute(script, keys.stream().map("acme:"::concat).toList(), arguments);
			}

		});
		replaceOldTokenOnTheCommonPool(this.fenced);
		assertThat(this.redis.keys("*:fence")).containsExactly("acme:{new}:fence");
	}

	@Test
	void oldTokenIsRemovedOnTheCommonPool() throws Exception {
		replaceOldTokenOnTheCommonPool(this.fenced);
		assertThat(this.redis.keys("*:fence")).containsExactly("{new}:fence");
		assertThat(this.redis.opsForZSet().range(INDEX, 0, -1)).containsExactly("8 {new}:fence");
	}

	private void replaceOldTokenOnTheCommonPool(FencedRedis target) throws Exception {
		target.raise("old", TOKEN);
		this.redis.opsForZSet().add(INDEX, "8 {old}:fence", 1);
		FutureTask<Boolean> raised = new FutureTask<>(() -> target.raise("new", TOKEN));
		ForkJoinPool.commonPool().execute(raised);
		assertThat(raised.get()).isTrue();
	}

	private static LettuceConnectionFactory started(RedisServer server) {
		LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", server.port());
		connections.start();
		return connections;
	}

}
