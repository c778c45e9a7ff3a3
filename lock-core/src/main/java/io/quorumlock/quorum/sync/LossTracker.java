package io.quorumlock.quorum.sync;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import io.quorumlock.quorum.link.IntactNodes;
import io.quorumlock.quorum.link.VotingNodes;

/**
 * Concludes from the mark which nodes have lost data, and tells the {@link IntactNodes}.
 * It keeps the last reading of a node that does not answer, because the node may have
 * been the only one with the mark.
 */
final class LossTracker {

	private final VotingNodes nodes;

	private final List<String> names;

	private final SyncRules rules;

	private final SortedMap<Integer, NodeReading> readings = new TreeMap<>();

	/** The nodes whose records have never been read, as a bit set. */
	private int unread;

	LossTracker(VotingNodes nodes, List<String> names, SyncRules rules) {
		this.nodes = nodes;
		this.names = names;
		this.rules = rules;
	}

	/** Makes requests wait for the records, which come with the first answers. */
	void expectRecords() {
		this.unread = (1 << this.nodes.size()) - 1;
		publish();
	}

	void read(NodeReading reading) {
		keep(reading);
		this.unread &= ~(1 << reading.node());
		publish();
	}

	/** Notes an incarnation that has come without the record. */
	void heard(NodeReading reading) {
		NodeReading former = this.readings.get(reading.node());
		if (former == null || former.incarnation() != reading.incarnation()) {
			keep(reading);
			publish();
		}
	}

	private void keep(NodeReading reading) {
		NodeReading former = this.readings.put(reading.node(), reading);
		if (former != null && former.incarnation() != reading.incarnation()) {
			this.nodes.guard().noteLoss();
		}
	}

	private void publish() {
		SyncView view = new SyncView(this.names, this.nodes.quorum(), List.copyOf(this.readings.values()));
		int lost = view.sources()
			.stream()
			.filter((node) -> this.rules.hasLostData(node, view))
			.mapToInt((node) -> 1 << node.node())
			.sum();
		this.nodes.intact().update(lost, this.unread);
	}

}
