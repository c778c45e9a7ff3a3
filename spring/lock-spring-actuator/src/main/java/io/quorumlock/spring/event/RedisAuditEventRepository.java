package io.quorumlock.spring.event;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.quorumlock.time.Entropy;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.AuditEventRepository;
import org.springframework.data.domain.Range;
import org.springframework.data.redis.connection.RedisStreamCommands.XAddOptions;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.RecordId;
import org.springframework.data.redis.connection.stream.StreamRecords;
import org.springframework.data.redis.core.StreamOperations;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

/**
 * Keeps audit events in a Redis stream that all instances share. It detects later changes
 * in the same way as {@link FileAuditEventRepository}. Each instance writes its own chain
 * of hashes, so that instances never wait for each other. Thread-safe.
 */
public final class RedisAuditEventRepository implements AuditEventRepository {

	private static final String CHAIN = "chain";

	private static final String LINE = "line";

	/**
	 * The field in which version 0.1 stored its lines. Such entries are ignored, and stay
	 * in the stream until they are trimmed.
	 */
	private static final String LINE_OF_0_1 = "record";

	/** One in this many writes trims the stream by age instead of by length. */
	private static final int AGE_PERIOD = 64;

	private static final RedisScript<String> ADD_WITH_MIN_ID = RedisScript
		.of("return redis.call('xadd', KEYS[1], 'minid', ARGV[1], '*', unpack(ARGV, 2))", String.class);

	private final StringRedisTemplate redis;

	private final StreamOperations<String, String, String> streams;

	private final String key;

	private final int maxEvents;

	private final Duration maxAge;

	private final Entropy entropy;

	private String chain;

	private String lastHash = AuditChain.ORIGIN;

	private long count;

	public RedisAuditEventRepository(StringRedisTemplate redis, String key, int maxEvents, Duration maxAge,
			Entropy entropy) {
		this.redis = redis;
		this.streams = redis.opsForStream();
		this.key = key;
		this.maxEvents = maxEvents;
		this.maxAge = maxAge;
		this.entropy = entropy;
		this.chain = entropy.id();
	}

	@Override
	public void add(AuditEvent event) {
		Waits.outsideCommonPool(() -> {
			append(event);
			return event;
		});
	}

	private synchronized void append(AuditEvent event) {
		String line = AuditChain.write(event, this.lastHash);
		try {
			addAndTrim(line, event.getTimestamp());
			this.lastHash = AuditChain.hash(line);
		}
		catch (RuntimeException ex) {
			// Redis may have stored the line despite the exception. The last hash is
			// therefore unknown, so start another chain
			this.chain = this.entropy.id();
			this.lastHash = AuditChain.ORIGIN;
			throw ex;
		}
	}

	// One XADD can trim either by age or by length, so the two take turns
	@SuppressWarnings("deprecation") // Not on Spring Boot 3.5
	private void addAndTrim(String line, Instant time) {
		MapRecord<String, String, String> entry = StreamRecords.mapBacked(Map.of(CHAIN, this.chain, LINE, line))
			.withStreamKey(this.key);
		if (this.count++ % AGE_PERIOD != 0) {
			this.streams.add(entry, XAddOptions.maxlen(this.maxEvents).approximateTrimming(true));
			return;
		}
		RecordId oldest = RecordId.of(Math.max(0, time.minus(this.maxAge).toEpochMilli()), 0);
		if (ignoresMinId()) {
			this.redis.execute(ADD_WITH_MIN_ID, List.of(this.key), oldest.getValue(), CHAIN, this.chain, LINE, line);
		}
		else {
			this.streams.add(entry, XAddOptions.none().minId(oldest));
		}
	}

	/**
	 * Redisson's adapter drops this option. Other clients do without the script, because
	 * their Redis user may not be allowed to run scripts.
	 */
	private boolean ignoresMinId() {
		Object factory = this.redis.getConnectionFactory();
		return factory != null && factory.getClass().getName().startsWith("org.redisson.");
	}

	@Override
	public List<AuditEvent> find(@Nullable String principal, @Nullable Instant after, @Nullable String type) {
		Map<String, List<String>> chains = new LinkedHashMap<>();
		for (MapRecord<String, String, String> each : Objects
			.requireNonNull(Waits.outsideCommonPool(() -> this.streams.range(this.key, Range.unbounded())))) {
			if (!each.getValue().containsKey(LINE_OF_0_1)) {
				chains.computeIfAbsent(each.getValue().getOrDefault(CHAIN, ""), (name) -> new ArrayList<>())
					.add(each.getValue().getOrDefault(LINE, "?"));
			}
		}
		return chains.values()
			.stream()
			.flatMap((lines) -> AuditChain.read(lines).stream())
			.filter(AuditChain.matching(principal, after, type))
			.sorted(Comparator.comparing(AuditEvent::getTimestamp))
			.toList();
	}

}
