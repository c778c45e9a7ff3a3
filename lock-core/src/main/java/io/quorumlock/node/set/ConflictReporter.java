package io.quorumlock.node.set;

import java.time.Duration;
import java.util.List;

import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Tells the operator of the conflicts that a {@link NodeSetGuard} finds: why a node is
 * refused, and why a lock may be held twice. Engine thread only, unless a method says
 * otherwise.
 */
final class ConflictReporter {

	private static final Logger logger = Loggers.get(NodeSetGuard.class);

	private final WarnOnce warnings = new WarnOnce(logger);

	private final PeerReports reports;

	private final ListedNodes listed;

	private final Timers timers;

	private volatile @Nullable String conflict;

	/** A conflict in which this instance has given way, while its leases may last. */
	private volatile @Nullable String recent;

	ConflictReporter(PeerReports reports, ListedNodes listed, Timers timers) {
		this.timers = timers;
		this.listed = listed;
		this.reports = reports;
	}

	/** Returns why a lock may be held twice, if it may. Any thread may call this. */
	@Nullable String conflict() {
		String present = this.conflict;
		return (present != null) ? present : this.recent;
	}

	/** Says why the node that would give this instance the given set is not used. */
	String refusal(PeerNodeSet self, PeerNodeSet other) {
		boolean areSingleStores = this.listed.names().size() == 1 && other.nodes().size() == 1;
		if (areSingleStores || other.elsewhere() || !self.format().equals(other.format())) {
			return "not used until instance " + other.instance() + " is gone: " + describe(self, other);
		}
		if (this.listed.looksLike(other, self.quorum())) {
			return NodeProblem.LISTS_DIFFER + ": instance " + other.instance() + " also needs " + other.votes()
					+ ", but knows another server at one of these addresses. If a server was emptied or replaced, this "
					+ "ends when that instance reconnects or its registration expires. Otherwise, check where "
					+ "the addresses lead" + memory(other);
		}
		if (this.listed.differsInOneNode(other, self.quorum())) {
			return NodeProblem.LISTS_DIFFER + ": " + this.listed.beside(other, self.quorum())
					+ ". If you are replacing a dead server, let the deployment finish, and this ends by itself. "
					+ "A running server has to be replaced in two deployments, as the page 'The Redis quorum' of "
					+ "the reference describes" + memory(other);
		}
		// Nothing tells which of the two lists is the right one
		return NodeProblem.LISTS_DIFFER + ": " + this.listed.beside(other, self.quorum())
				+ ", and both could win the same lock; correct lock.nodes and lock.quorum on the instance whose "
				+ "list is outdated, and change them in steps whose quorums share a node" + memory(other);
	}

	/** Warns if the set that is in use conflicts with that of another instance. */
	void review(PeerNodeSet self) {
		String found = this.reports.conflicts(self).findFirst().map((other) -> describe(self, other)).orElse(null);
		this.conflict = found;
		if (found != null) {
			warn(self, found);
		}
	}

	/**
	 * Warns if this instance could take locks with the nodes that it is about to give up.
	 * @param lifetime how long the leases that those nodes have granted may last
	 */
	void givesWay(PeerNodeSet self, Duration lifetime) {
		this.reports.conflicts(self).findFirst().ifPresent((other) -> {
			String text = self.conflictWith(other)
					+ ". This instance now gives way, but the locks that it has already taken may not be exclusive";
			this.recent = text;
			warn(self, text);
			this.timers.schedule(lifetime.toNanos(), () -> {
				if (text.equals(this.recent)) {
					this.recent = null;
				}
			});
		});
	}

	private String describe(PeerNodeSet self, PeerNodeSet other) {
		return self.conflictWith(other) + memory(other);
	}

	private String memory(PeerNodeSet other) {
		List<String> unreadable = this.reports.keptBy(other);
		return unreadable.isEmpty() ? ""
				: ". Instance " + other.instance() + " is no longer seen, but counts until " + unreadable
						+ " can show that it is gone. If you are sure that it has stopped, a restart of this instance "
						+ "ends the conflict";
	}

	private void warn(PeerNodeSet self, String text) {
		if (this.warnings.isFull()) {
			// A new conflict must never go unreported
			this.warnings.reset();
		}
		this.warnings.about(text).addKeyValue("instance", self.instance()).log("Locks may be held twice: {}", text);
	}

}
