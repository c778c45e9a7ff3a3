package io.quorumlock.etcd.client;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.concurrent.TimeUnit;

import io.quorumlock.records.node.RecordStore.Clock;
import org.jspecify.annotations.Nullable;

/**
 * A successful response of etcd.
 *
 * @param cluster the ID of the cluster
 * @param revision the revision of the store, which counts all changes
 * @param term the Raft term, which rises with each election
 * @param date the {@code Date} header, or an empty string
 */
record EtcdResponse(Json body, String cluster, long revision, long term, String date) {

	/**
	 * Reads an answer.
	 * @throws IllegalArgumentException if the text is not an answer of etcd
	 */
	static EtcdResponse of(String text, String date) {
		Json body = JsonReader.read(text);
		Json header = body.get("header");
		if (header.get("cluster_id").text().isEmpty()) {
			throw new IllegalArgumentException("The answer names no cluster");
		}
		return new EtcdResponse(body, header.get("cluster_id").text(), header.get("revision").number(),
				header.get("raft_term").number(), date);
	}

	/** Returns the time of the member that answered, in whole seconds. */
	@Nullable Clock clock() {
		try {
			Instant time = DateTimeFormatter.RFC_1123_DATE_TIME.parse(this.date, Instant::from);
			return Clock.rough(TimeUnit.SECONDS.toMicros(time.getEpochSecond()));
		}
		catch (DateTimeParseException ex) {
			return null;
		}
	}

}
