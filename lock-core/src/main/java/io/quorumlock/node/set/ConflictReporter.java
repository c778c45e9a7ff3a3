package io.quorumlock.node.set;

import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.NodeProblem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator of the conflicts that a {@link NodeSetGuard} finds: why a node is
 * refused, and why a lock may be held twice. Engine thread only, unless a method says
 * otherwise.
 */
final class ConflictReporter {

	private static final Logger logger = LoggerFactory.getLogger(NodeSetGuard.class);

	private final WarnOnce warnings = new WarnOnce(logger);

	private final PeerReports reports;

	private final ListedNodes listed;

	private volatile @Nullable String conflict;

	ConflictReporter(PeerReports reports, ListedNodes listed) {
		this.listed = listed;
		this.reports = reports;
	}

	/** Returns the result of the last {@link #review}. Any thread may call this. */
	@Nullable String conflict() {
		return this.conflict;
	}

	/** Says why the node that would give this instance the given set is not used. */
	String refusal(PeerNodeSet self, PeerNodeSet other) {
		boolean areSingleStores = this.listed.names().size() == 1 && other.nodes().size() == 1;
		if (areSingleStores || other.elsewhere() || !self.format().equals(other.format())) {
			return "not used until instance " + other.instance() + " is gone: " + self.conflictWith(other);
		}
		// Nothing tells which of the two lists is the right one
		return NodeProblem.LISTS_DIFFER + ": " + this.listed.beside(other, self.quorum())
				+ ", and both could win the same lock; correct lock.nodes and lock.quorum on the instance whose "
				+ "list is outdated, and change them in steps whose quorums share a node";
	}

	/** Warns if the set that is in use conflicts with that of another instance. */
	void review(PeerNodeSet self) {
		String found = this.reports.conflicts(self).findFirst().map(self::conflictWith).orElse(null);
		this.conflict = found;
		if (found != null) {
			warn(self, found);
		}
	}

	private void warn(PeerNodeSet self, String text) {
		if (this.warnings.isFull()) {
			// A new conflict must never go unreported
			this.warnings.reset();
		}
		this.warnings.about(text).addKeyValue("instance", self.instance()).log("Locks may be held twice: {}", text);
	}

}
