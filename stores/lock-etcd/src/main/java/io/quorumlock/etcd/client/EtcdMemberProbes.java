package io.quorumlock.etcd.client;

import java.net.URI;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import io.quorumlock.records.node.RecordStoreException;
import org.jspecify.annotations.Nullable;

/**
 * What the members of an etcd cluster have answered to probes, and what follows from
 * that. A probe is a linearizable read, which a member can only answer together with a
 * majority. Times are in nanoseconds.
 */
final class EtcdMemberProbes {

	/** The pause between the answer of a member and its next probe. */
	private static final long PAUSE = TimeUnit.MILLISECONDS.toNanos(200);

	/** How much longer than another member a healthy member may take in any case. */
	private static final long GRACE = TimeUnit.SECONDS.toNanos(1);

	/** How many times as long it may take, if it needs a new connection and a login. */
	private static final int ROUND_TRIPS = 6;

	private final List<URI> members;

	/** The times at which the unanswered probes were sent. */
	private final Map<URI, Long> pending = new HashMap<>();

	private final Map<URI, Result> latest = new LinkedHashMap<>();

	EtcdMemberProbes(List<URI> members) {
		this.members = members;
	}

	/** Returns the members that are due for a probe, which the caller must send. */
	synchronized List<URI> takeDue(long now) {
		List<URI> due = this.members.stream().filter((member) -> {
			Result result = this.latest.get(member);
			return !this.pending.containsKey(member) && (result == null || now - result.at() >= PAUSE);
		}).toList();
		due.forEach((member) -> this.pending.put(member, now));
		return due;
	}

	synchronized void recordAnswer(URI member, long term, long now) {
		record(member, term, null, now);
	}

	synchronized void recordFailure(URI member, RecordStoreException failure, long now) {
		record(member, 0, failure, now);
	}

	private void record(URI member, long term, @Nullable RecordStoreException failure, long now) {
		long sentAt = Objects.requireNonNull(this.pending.remove(member));
		this.latest.put(member, new Result(member, term, failure, now - sentAt, now));
	}

	/** Returns whether each member has answered or failed at least once. */
	synchronized boolean isComplete() {
		return this.latest.size() == this.members.size();
	}

	/** Returns the working member that has answered fastest. */
	synchronized Optional<URI> fastest() {
		return this.latest.values()
			.stream()
			.filter((result) -> result.failure() == null)
			.min(Comparator.comparingLong(Result::took))
			.map(Result::member);
	}

	/** Returns the failures, beginning with the failure that tells the user most. */
	synchronized List<RecordStoreException> failures() {
		return this.latest.values()
			.stream()
			.map(Result::failure)
			.filter(Objects::nonNull)
			.sorted(Comparator.comparing(EtcdMemberProbes::mayPass)
				.thenComparing((failure) -> failure.getCause() != null))
			.toList();
	}

	static boolean mayPass(RecordStoreException failure) {
		return failure.problem().kind().isOutage();
	}

	/** Returns whether a member has reported an election since a term. */
	synchronized boolean showsElectionSince(long term) {
		return this.latest.values().stream().anyMatch((result) -> result.failure() == null && result.term() > term);
	}

	/**
	 * Returns whether a member fails or is silent while another member works. If all
	 * members are slow, none is left behind.
	 */
	synchronized boolean isLeftBehind(URI member, long now) {
		Result own = this.latest.get(member);
		boolean fails = own != null && own.failure() != null;
		long silence = now - this.pending.getOrDefault(member, now);
		return this.latest.values()
			.stream()
			.filter((other) -> other.failure() == null && !other.member().equals(member))
			.anyMatch((other) -> fails || silence > GRACE + ROUND_TRIPS * other.took());
	}

	private record Result(URI member, long term, @Nullable RecordStoreException failure, long took, long at) {
	}

}
