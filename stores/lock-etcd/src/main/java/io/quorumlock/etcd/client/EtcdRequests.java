package io.quorumlock.etcd.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Write;

/**
 * Builds the bodies of the requests to etcd. The key of a record is the prefix, a
 * separator and the record's own key. Keys and values travel in Base64, so they need no
 * escaping.
 */
public final class EtcdRequests {

	/** The key whose changes are the messages. It sorts before all records. */
	static final String MESSAGES = "!messages";

	/**
	 * Follows the prefix, which must not contain it. Otherwise, the records under
	 * {@code locks/staging/} would look like sessions under {@code locks/}.
	 */
	public static final char SEPARATOR = '~';

	private final String prefix;

	EtcdRequests(String prefix) {
		this.prefix = prefix + SEPARATOR;
	}

	static String login(String username, String password) {
		return "{\"name\":" + Json.quote(username) + ",\"password\":" + Json.quote(password) + "}";
	}

	/**
	 * Returns a transaction that reads keys. It is linearizable, and so is the revision
	 * in its answer, provided that it reads at least one key. If it needs parts, etcd
	 * passes it through its log like a write.
	 */
	String read(List<String> keys) {
		return unconditional(inParts(ranges(keys).toList()));
	}

	/** Returns a request for a new lease. */
	static String lease(long seconds) {
		return "{\"TTL\":" + seconds + "}";
	}

	/**
	 * Returns a transaction that makes either all writes or none.
	 * @param leases the IDs of the leases, by the lifetimes of the writes
	 * @param thenRead the keys that are read after the writes
	 * @param elseRead the keys that are read if no write is made
	 */
	String writeAll(List<Write> writes, Map<Long, String> leases, List<String> thenRead, List<String> elseRead) {
		return "{\"compare\":[" + join(writes.stream().map(this::unchanged)) + "],\"success\":["
				+ join(Stream.concat(writes.stream().map((write) -> change(write, leases)), ranges(thenRead)))
				+ "],\"failure\":[" + join(ranges(elseRead)) + "]}";
	}

	/**
	 * Returns a transaction that makes writes, and then reads keys. Each write is a
	 * nested transaction, so that it fails alone.
	 */
	String writeEach(List<Write> writes, Map<Long, String> leases, List<String> thenRead) {
		Stream<String> nested = writes.stream()
			.map((write) -> writeAll(List.of(write), leases, List.of(),
					thenRead.isEmpty() ? List.of() : List.of(write.key())))
			.map(EtcdRequests::nested);
		return asWrite(inParts(Stream.concat(nested, ranges(thenRead)).toList()));
	}

	/**
	 * Returns a transaction that makes either all writes of a part or none, and then
	 * reads keys, which are in parts too.
	 */
	String writeParts(List<List<Write>> parts, Map<Long, String> leases, List<String> thenRead) {
		Stream<String> writes = parts.stream().map((part) -> writeAll(part, leases, List.of(), List.of()));
		Stream<String> reads = TransactionLimits.parts(thenRead).stream().map(this::read);
		return asWrite(join(Stream.concat(writes, reads).map(EtcdRequests::nested)));
	}

	/** Joins operations, and groups them into nested transactions if they are many. */
	private static String inParts(List<String> operations) {
		if (!TransactionLimits.needsParts(operations.size())) {
			return join(operations.stream());
		}
		return join(
				TransactionLimits.parts(operations).stream().map((part) -> nested(unconditional(join(part.stream())))));
	}

	private static String unconditional(String operations) {
		return "{\"success\":[" + operations + "]}";
	}

	private static String nested(String transaction) {
		return "{\"request_txn\":" + transaction + "}";
	}

	/** Returns a transaction that changes nothing, and fails if a write would fail. */
	String trialWrite() {
		return asWrite(join(ranges(List.of(MESSAGES))));
	}

	/**
	 * Adds a put that is never made, because a transaction without conditions always
	 * succeeds. etcd overlooks nested puts when it checks the quota, and some versions
	 * also when they check the user's rights. This put makes both checks apply.
	 */
	private String asWrite(String operations) {
		return "{\"success\":[" + operations + "],\"failure\":[{\"request_put\":" + put(MESSAGES, "") + "}]}";
	}

	private String unchanged(Write write) {
		// A missing key has the revision 0
		String version = Json.quote((write.version() != null) ? write.version() : "0");
		return "{\"key\":" + key(write.key()) + ",\"target\":\"MOD\",\"mod_revision\":" + version + "}";
	}

	private String change(Write write, Map<Long, String> leases) {
		if (write.text() == null) {
			return "{\"request_delete_range\":{\"key\":" + key(write.key()) + "}}";
		}
		String lease = leases.get(write.lifetimeMillis());
		return "{\"request_put\":{" + pair(write.key(), write.text())
				+ ((lease != null) ? ",\"lease\":" + Json.quote(lease) : "") + "}}";
	}

	private Stream<String> ranges(List<String> keys) {
		return keys.stream().map((key) -> "{\"request_range\":{\"key\":" + key(key) + "}}");
	}

	private static String join(Stream<String> values) {
		return values.collect(Collectors.joining(","));
	}

	String put(String key, String text) {
		return "{" + pair(key, text) + "}";
	}

	private String pair(String key, String text) {
		return "\"key\":" + key(key) + ",\"value\":" + encode(text);
	}

	/** Returns a range request for the keys with a beginning that follow a key. */
	String list(String beginning, String after, int limit) {
		int last = beginning.length() - 1;
		return list(beginning, after, beginning.substring(0, last) + (char) (beginning.charAt(last) + 1), limit);
	}

	/** Returns a request for a page that has only keys before an end. */
	String list(String beginning, String after, String end, int limit) {
		String start = (Arrays.compareUnsigned(bytes(after), bytes(beginning)) < 0) ? beginning : after + "\0";
		return "{\"key\":" + key(start) + ",\"range_end\":" + key(end) + ",\"limit\":" + limit + "}";
	}

	/** Returns a request for the revision of the latest message. */
	String probe() {
		return "{\"key\":" + key(MESSAGES) + ",\"keys_only\":true}";
	}

	/**
	 * Returns a request to watch the messages and the incarnation marker. No key lies
	 * between them.
	 */
	String watch(long fromRevision) {
		return "{\"create_request\":{\"key\":" + key(MESSAGES) + ",\"range_end\":" + key(RecordStore.MARKER + "\0")
				+ ",\"start_revision\":\"" + fromRevision + "\"}}";
	}

	/** Returns the key of a key-value pair in an answer, without the prefix. */
	String keyOf(Json pair) {
		String key = decode(pair.get("key"));
		if (!key.startsWith(this.prefix)) {
			throw new IllegalArgumentException("The key lacks the prefix");
		}
		return key.substring(this.prefix.length());
	}

	static String decode(Json encoded) {
		return new String(Base64.getDecoder().decode(encoded.text()), StandardCharsets.UTF_8);
	}

	private String key(String key) {
		return encode(this.prefix + key);
	}

	private static String encode(String text) {
		return "\"" + Base64.getEncoder().encodeToString(bytes(text)) + "\"";
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

}
