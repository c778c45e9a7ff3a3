package io.quorumlock.etcd;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

import io.quorumlock.records.RecordStore;
import io.quorumlock.records.RecordStore.Write;

/**
 * Builds the bodies of the requests to etcd. The key of a record is the prefix followed
 * by the record's own key. Keys and values travel in Base64, so they need no escaping.
 */
final class Requests {

	/** The key whose changes are the messages. It sorts before all records. */
	static final String MESSAGES = "!messages";

	private final String prefix;

	Requests(String prefix) {
		this.prefix = prefix;
	}

	static String login(String username, String password) {
		return "{\"name\":" + Json.quote(username) + ",\"password\":" + Json.quote(password) + "}";
	}

	/**
	 * Returns a transaction that reads keys. It is linearizable, and so is the revision
	 * in its answer, provided that it reads at least one key.
	 */
	String read(List<String> keys) {
		return "{\"success\":[" + String.join(",", keys.stream().map(this::range).toList()) + "]}";
	}

	/**
	 * Returns a transaction that makes writes, and then reads keys. Each write is a
	 * nested transaction, so that it fails alone.
	 */
	String write(List<Write> writes, List<String> thenRead) {
		List<String> operations = new ArrayList<>();
		writes.forEach((write) -> operations.add(conditional(write, !thenRead.isEmpty())));
		thenRead.forEach((key) -> operations.add(range(key)));
		return asWrite(String.join(",", operations));
	}

	/** Returns a transaction that changes nothing, and fails if a write would fail. */
	String trialWrite() {
		return asWrite(range(MESSAGES));
	}

	/**
	 * Adds a put that is never made, because a transaction without conditions always
	 * succeeds. etcd overlooks nested puts when it checks the quota, and some versions
	 * also when they check the user's rights. This put makes both checks apply.
	 */
	private String asWrite(String operations) {
		return "{\"success\":[" + operations + "],\"failure\":[{\"request_put\":" + put(MESSAGES, "") + "}]}";
	}

	private String conditional(Write write, boolean readIfRefused) {
		String change = (write.text() != null) ? "{\"request_put\":" + put(write.key(), write.text()) + "}"
				: "{\"request_delete_range\":{\"key\":" + key(write.key()) + "}}";
		// A missing key has the revision 0
		String version = Json.quote((write.version() != null) ? write.version() : "0");
		return "{\"request_txn\":{\"compare\":[{\"key\":" + key(write.key()) + ",\"target\":\"MOD\",\"mod_revision\":"
				+ version + "}],\"success\":[" + change + "],\"failure\":[" + (readIfRefused ? range(write.key()) : "")
				+ "]}}";
	}

	private String range(String key) {
		return "{\"request_range\":{\"key\":" + key(key) + "}}";
	}

	String put(String key, String text) {
		return "{\"key\":" + key(key) + ",\"value\":" + encode(text) + "}";
	}

	/** Returns a range request for the keys with a beginning that follow a key. */
	String list(String beginning, String after, int limit) {
		int last = beginning.length() - 1;
		String end = beginning.substring(0, last) + (char) (beginning.charAt(last) + 1);
		String start = (Arrays.compareUnsigned(bytes(after), bytes(beginning)) < 0) ? beginning : after + "\0";
		return "{\"key\":" + key(start) + ",\"range_end\":" + key(end) + ",\"limit\":" + limit + "}";
	}

	/** Returns a request for the revision of the latest message. */
	String probe() {
		return "{\"key\":" + key(MESSAGES) + ",\"keys_only\":true}";
	}

	/** Returns a request to watch the messages and the mark. No key lies between them. */
	String watch(long fromRevision) {
		return "{\"create_request\":{\"key\":" + key(MESSAGES) + ",\"range_end\":" + key(RecordStore.MARK + "\0")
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
