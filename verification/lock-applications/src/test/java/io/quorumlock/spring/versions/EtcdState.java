package io.quorumlock.spring.versions;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

import org.bson.Document;

import org.springframework.http.MediaType;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/**
 * The {@link StoredState} of etcd, with a key and its value in each line, followed by the
 * seconds of its lease if it has one. The marker names its cluster and the revision that
 * created it, so that a copy does not vote. A record has a placeholder there, which
 * stands for the key into which the marker is loaded.
 */
final class EtcdState {

	private static final String MARKER = "quorum-lock/~a";

	private static final String ORIGIN = "<origin>";

	private final RestClient gateway;

	EtcdState(Store store) {
		this.gateway = RestClient.builder()
			.requestFactory(new SimpleClientHttpRequestFactory())
			.baseUrl(store.url() + "/v3/")
			.build();
	}

	String record() {
		Document allKeys = key("\0").append("range_end", encode("\0"));
		StringBuilder lines = new StringBuilder();
		for (Document pair : post("kv/range", allKeys).getList("kvs", Document.class)) {
			String key = decode(pair.getString("key"));
			String value = decode(pair.get("value", ""));
			String lease = pair.getString("lease");
			lines.append(
					(lease != null) ? StoredState.line(key, value, secondsOf(lease)) : StoredState.line(key, value));
		}
		return lines.toString().replace(origin(), ORIGIN);
	}

	void load(String state) {
		post("kv/put", key(MARKER));
		state.replace(ORIGIN, origin()).lines().map(StoredState::words).forEach(this::put);
	}

	private void put(String[] words) {
		Document pair = key(words[0]).append("value", encode(words[1]));
		if (words.length > 2) {
			pair.append("lease", post("lease/grant", new Document("TTL", words[2])).getString("ID"));
		}
		post("kv/put", pair);
	}

	private String secondsOf(String lease) {
		return post("lease/timetolive", new Document("ID", lease)).getString("grantedTTL");
	}

	/** Ends all leases, as etcd does when their time is up. */
	void endLeases() {
		post("lease/leases", new Document()).getList("leases", Document.class)
			.forEach((lease) -> post("lease/revoke", lease));
	}

	private String origin() {
		Document answer = post("kv/range", key(MARKER));
		return answer.get("header", Document.class).getString("cluster_id") + "%2F"
				+ answer.getList("kvs", Document.class).get(0).getString("create_revision");
	}

	private Document post(String operation, Document request) {
		return Document.parse(this.gateway.post()
			.uri(operation)
			.contentType(MediaType.APPLICATION_JSON)
			.body(request.toJson())
			.retrieve()
			.body(String.class));
	}

	private static Document key(String key) {
		return new Document("key", encode(key));
	}

	private static String encode(String text) {
		return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
	}

	private static String decode(String base64) {
		return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
	}

}
