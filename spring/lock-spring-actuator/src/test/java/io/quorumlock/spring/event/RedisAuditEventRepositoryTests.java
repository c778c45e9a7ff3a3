package io.quorumlock.spring.event;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.time.Entropy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.data.domain.Range;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.stream.RecordId;
import org.springframework.data.redis.connection.stream.StreamRecords;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link RedisAuditEventRepository} on a real Redis server.
 */
class RedisAuditEventRepositoryTests {

	private static final String KEY = "audit";

	private final RedisServer server = RedisServer.shared();

	private final LettuceConnectionFactory connections = new LettuceConnectionFactory(
			new RedisStandaloneConfiguration("127.0.0.1", this.server.port()),
			LettuceClientConfiguration.builder().commandTimeout(TestTimeouts.LIMIT).build());

	private StringRedisTemplate redis;

	@BeforeEach
	void connect() {
		this.connections.afterPropertiesSet();
		this.connections.start();
		this.redis = new StringRedisTemplate(this.connections);
	}

	@AfterEach
	void stop() {
		this.connections.destroy();
		this.server.close();
	}

	@Test
	void eventThatMayHaveBeenWrittenBreaksNoChain() {
		AtomicBoolean replyIsLost = new AtomicBoolean();
		this.redis = new StringRedisTemplate(this.connections) {

			@Override
			public <T> T execute(RedisCallback<T> action, boolean exposeConnection, boolean pipeline) {
				T reply = super.execute(action, exposeConnection, pipeline);
				if (replyIsLost.getAndSet(false)) {
					throw new QueryTimeoutException("The reply was lost");
				}
				return reply;
			}

		};
		RedisAuditEventRepository repository = repository();
		repository.add(event("a"));
		replyIsLost.set(true);
		assertThatExceptionOfType(QueryTimeoutException.class).isThrownBy(() -> repository.add(event("b")));
		repository.add(event("c"));
		repository.add(event("d"));
		assertThat(repository.find(null, null, null)).map(AuditEvent::getPrincipal)
			.containsExactlyInAnyOrder("a", "b", "c", "d");
	}

	@Test
	void instancesShareTheStreamAndAChangeIsFound() {
		RedisAuditEventRepository one = repository();
		RedisAuditEventRepository two = repository();
		for (int i = 0; i < 3; i++) {
			one.add(event("one"));
			two.add(event("two"));
		}
		assertThat(two.find("one", null, null)).hasSize(3);
		// Cut off at its beginning
		this.redis.opsForStream().trim(KEY, 5, false);
		assertThat(one.find(null, null, null)).hasSize(5).map(AuditEvent::getType).containsOnly("LOCK_ACQUIRED");
		RecordId third = this.redis.opsForStream().range(KEY, Range.unbounded()).get(2).getId();
		this.redis.opsForStream().delete(KEY, third);
		assertThat(one.find(null, null, AuditChain.BROKEN)).hasSize(1);
	}

	@Test
	void eventsOfTheFirstReleaseAreLeftOut() {
		this.redis.opsForStream()
			.add(StreamRecords.mapBacked(Map.of("writer", "a1b2", "record", "1\t2026", "before", "0"))
				.withStreamKey(KEY));
		RedisAuditEventRepository repository = repository();
		repository.add(event("a"));
		assertThat(repository.find(null, null, null)).map(AuditEvent::getType).containsExactly("LOCK_ACQUIRED");
	}

	@Test
	void whatIsTooOldIsRemoved() {
		this.redis.opsForStream()
			.add(StreamRecords.mapBacked(Map.of("chain", "zero", "line", "of 1970"))
				.withStreamKey(KEY)
				.withId(RecordId.of("1-0")));
		RedisAuditEventRepository repository = repository();
		repository.add(event("a"));
		repository.add(event("b"));
		assertThat(this.redis.opsForStream().size(KEY)).isEqualTo(2);
	}

	private RedisAuditEventRepository repository() {
		return new RedisAuditEventRepository(this.redis, KEY, 1000, Duration.ofDays(1), Entropy.system());
	}

	private static AuditEvent event(String principal) {
		return new AuditEvent(principal, "LOCK_ACQUIRED", "lock=orders");
	}

}
