package io.quorumlock.node.set;

import io.quorumlock.log.WarnOnce;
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

	private volatile @Nullable String conflict;

	ConflictReporter(PeerReports reports) {
		this.reports = reports;
	}

	/** Returns the result of the last {@link #review}. Any thread may call this. */
	@Nullable String conflict() {
		return this.conflict;
	}

	/** Says why the node that would give this instance the given set is not used. */
	String refusal(PeerNodeSet self, PeerNodeSet other) {
		return "not used until instance " + other.instance() + " is gone: " + self.conflictWith(other);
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
