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
		this.streams = redis.opsForStream();
		this.key = key;
		this.maxEvents = maxEvents;
		this.maxAge = maxAge;
		this.entropy = entropy;
		this.chain = entropy.id();
	}

	@Override
	public synchronized void add(AuditEvent event) {
		String line = AuditChain.write(event, this.lastHash);
		try {
			this.streams.add(StreamRecords.mapBacked(Map.of(CHAIN, this.chain, LINE, line)).withStreamKey(this.key),
					trimming(event.getTimestamp()));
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
	private XAddOptions trimming(Instant time) {
		if (this.count++ % AGE_PERIOD == 0) {
			return XAddOptions.none().minId(RecordId.of(Math.max(0, time.minus(this.maxAge).toEpochMilli()), 0));
		}
		return XAddOptions.maxlen(this.maxEvents).approximateTrimming(true);
	}

	@Override
	public List<AuditEvent> find(@Nullable String principal, @Nullable Instant after, @Nullable String type) {
		Map<String, List<String>> chains = new LinkedHashMap<>();
		for (MapRecord<String, String, String> each : Objects
			.requireNonNull(this.streams.range(this.key, Range.unbounded()))) {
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
