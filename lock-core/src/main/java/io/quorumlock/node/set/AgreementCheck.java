package io.quorumlock.node.set;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.QuorumHealth;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether all instances use the same nodes and the same quorum. A quorum of
 * answers is not enough for that, because an instance with another list may be registered
 * on only one of the nodes. The entry of a silent instance counts until it expires,
 * because that instance may only be frozen. Engine thread only.
 */
final class AgreementCheck {

	/** How long callers share one query, so that frequent health checks stay cheap. */
	private static final Duration REUSE = Duration.ofSeconds(1);

	/** How long the other instances get to register on a node that has come back. */
	private static final Duration RETURN = Duration.ofSeconds(2);

	private final String memberId;

	private final ListedNodes listed;

	private final PeerReports reports;

	private final Timers timers;

	private final Supplier<InstanceQuery> newQuery;

	/** The queries that may be reused, by the registries that they have asked. */
	private final Map<List<NodeSetRegistry>, InstanceQuery> recent = new HashMap<>();

	private final List<String> returning = new ArrayList<>();

	private volatile boolean lastAgreed;

	AgreementCheck(String memberId, ListedNodes listed, PeerReports reports, Timers timers,
			Supplier<InstanceQuery> newQuery) {
		this.memberId = memberId;
		this.listed = listed;
		this.reports = reports;
		this.timers = timers;
		this.newQuery = newQuery;
	}

	/** Notes that a node has come back, and may have lost the entries of the others. */
	void returned(String node) {
		this.returning.add(node);
		this.timers.schedule(RETURN.toNanos(), () -> {
			this.returning.remove(node);
			this.recent.clear();
		});
	}

	/** Compares the sets that the nodes have last reported, without asking them. */
	void review(OwnNodeSet nodes) {
		PeerNodeSet self = nodes.entry();
		this.lastAgreed = nodes.registries().size() == this.listed.names().size()
				&& this.reports.reported().stream().allMatch(self::agreesWith)
				&& this.reports.conflicts(self).findAny().isEmpty();
	}

	/** Returns the result of the last {@link #review}. Any thread may call this. */
	boolean lastAgreed() {
		return this.lastAgreed;
	}

	/** Asks the nodes in use that are up, so that a node that hangs delays nothing. */
	CompletionStage<NodeSetAgreement> run(OwnNodeSet nodes, QuorumHealth health) {
		List<NodeSetRegistry> registries = new ArrayList<>();
		List<String> unread = new ArrayList<>();
		for (String node : this.listed.names()) {
			UsedNode used = nodes.get(node);
			if (used != null && used.registry != null && this.listed.isUp(node, health)) {
				registries.add(used.registry);
			}
			else {
				unread.add(node);
			}
		}
		InstanceQuery query = query(registries);
		return query.end().thenApply((ended) -> {
			String difference = difference(nodes.entry(), query);
			return new NodeSetAgreement(query.instances(), (difference != null) ? difference : doubt(query, unread));
		});
	}

	private InstanceQuery query(List<NodeSetRegistry> registries) {
		InstanceQuery query = this.recent.get(registries);
		if (query == null) {
			query = this.newQuery.get();
			this.recent.put(registries, query);
			this.timers.schedule(REUSE.toNanos(), () -> this.recent.remove(registries));
			query.start(registries, registries.size());
		}
		return query;
	}

	private @Nullable String difference(PeerNodeSet self, InstanceQuery query) {
		Stream<PeerNodeSet> registered = query.answers()
			.stream()
			.flatMap((answer) -> answer.entrySet().stream())
			.filter((entry) -> !isOwn(entry.getKey()))
			.map((entry) -> entry.getValue().nodeSet())
			.filter((other) -> !self.agreesWith(other));
		return Stream.concat(registered, this.reports.conflicts(self))
			.min(Comparator.comparing(PeerNodeSet::instance))
			.map((other) -> "The instances differ: " + describe(self, other))
			.orElse(null);
	}

	private String describe(PeerNodeSet self, PeerNodeSet other) {
		if (other.elsewhere() || !self.format().equals(other.format())) {
			return self.conflictWith(other);
		}
		boolean isComplete = self.names().equals(this.listed.names());
		return this.listed.beside(other, self.quorum())
				+ (isComplete ? "" : ". This instance uses only " + self.names());
	}

	/** Says why an instance with other nodes may be missing from the answers. */
	private @Nullable String doubt(InstanceQuery query, List<String> unread) {
		if (!unread.isEmpty()) {
			return "This instance cannot read which instances use " + unread;
		}
		// A node that lacks this instance's entry may lack other entries too
		long complete = query.answers()
			.stream()
			.filter((answer) -> answer.keySet().stream().anyMatch(this::isOwn))
			.count();
		if (complete == 0 || complete < this.listed.names().size()) {
			return "A node has not listed its instances, or has lost their registrations";
		}
		return this.returning.isEmpty() ? null
				: "Other instances may not have registered on " + this.returning.get(0) + " yet";
	}

	/** A database keeps only the end of a very long id. */
	private boolean isOwn(String id) {
		return this.memberId.endsWith(id);
	}

}
