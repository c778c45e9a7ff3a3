package io.quorumlock.quorum.sync;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.quorumlock.node.Answer;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.quorum.settings.QuorumSettings;

/**
 * Decides when a node is in sync, what is copied, and when a pass may set the mark. The
 * rules are overridable methods of one class so that the simulation can break each rule
 * and show that it is needed.
 */
public class SyncRules {

	/** Returns whether a node has the latest mark, and has lost nothing since. */
	boolean isInSync(NodeReading node, SyncView view) {
		SyncMark mark = view.latestMark();
		return describes(mark, view) && node.mark().equals(mark) && mark.hasIncarnation(node.incarnation());
	}

	/**
	 * Returns whether the mark does not name the node's incarnation. Reads and tokens
	 * then need the answers of a majority of other nodes. A suspended mark counts too: an
	 * instance that knows an emptied server by another name takes it for a new node, and
	 * suspends the mark because of that very loss.
	 */
	boolean hasLostData(NodeReading node, SyncView view) {
		SyncMark mark = view.latestMark();
		return mark.quorum() == view.quorum() && mark.members().size() == view.names().size()
				&& !mark.hasIncarnation(node.incarnation());
	}

	/**
	 * Returns for how much longer a node refuses tokens that the other nodes accept. Its
	 * token floor lies at the end of a whole quarantine, even if a roll call has ended
	 * that early.
	 */
	long floorAheadMicros(Answer.VotingStatus status) {
		return status.incarnation() + TimeUnit.MILLISECONDS.toMicros(status.guardMillis()) - status.nodeMicros();
	}

	/**
	 * Returns whether a mark is in force for the configuration of this instance. The
	 * quorum matters because a higher one prepares the removal of nodes, before which
	 * each value has to reach that many.
	 */
	boolean describes(SyncMark mark, SyncView view) {
		return !mark.isSuspended() && mark.quorum() == view.quorum() && mark.members().size() == view.names().size();
	}

	/**
	 * Returns whether another instance can confirm a save that has not reached a quorum
	 * of this instance. A pass would miss such saves. An instance registers only the
	 * nodes that it reaches, so a set may be smaller than its list.
	 */
	boolean savesElsewhere(PeerNodeSet other, PeerNodeSet self, int listed) {
		Set<String> all = new HashSet<>(self.nodes().keySet());
		all.addAll(other.nodes().keySet());
		boolean canSave = !other.elsewhere() && other.format().equals(self.format())
				&& other.nodes().size() >= other.quorum();
		return canSave && (other.quorum() < self.quorum() || all.size() > listed);
	}

	/**
	 * Returns whether the mark has to be suspended after an instance that
	 * {@link #savesElsewhere} was seen. The mark would otherwise outlast a rollback.
	 */
	boolean mustSuspend(SyncView view) {
		return describes(view.latestMark(), view);
	}

	/**
	 * Returns whether a mark is in force for another list of nodes. This instance saves
	 * elsewhere then, and suspends the mark in case it never gets to replace it.
	 */
	boolean isMarkedForOtherNodes(SyncView view) {
		SyncMark mark = view.latestMark();
		return !mark.isSuspended()
				&& !(mark.members().size() == view.names().size() && view.all((node) -> wasListed(node, view)));
	}

	/**
	 * Returns whether a node takes part in saves again, and no save that it has confirmed
	 * before its loss can still be on the way to another node.
	 * @param longestSaveMicros how long a save may wait for its confirmations
	 */
	boolean isSettled(Answer.SyncStatus status, long longestSaveMicros) {
		return status.voting() && status.nodeMicros() - status.incarnation() >= longestSaveMicros;
	}

	/** Returns whether a pass over the sources finds every confirmed value. */
	final boolean mayMark(SyncView view) {
		return view.all(NodeReading::isSettled)
				&& (view.silent().isEmpty() ? listsEarlierNodes(view) : canSpareSilentNodes(view));
	}

	/**
	 * Returns whether the sources include a server of each quorum of the latest mark. A
	 * server that was emptied counts too, because waiting would not bring its data back.
	 */
	boolean listsEarlierNodes(SyncView view) {
		return view.count((node) -> wasListed(node, view)) >= view.latestMark().neededSources();
	}

	/**
	 * Returns whether the sources are a quorum, and each quorum since the latest mark has
	 * a source that has lost nothing. Without a mark in force, the earlier quorums are
	 * unknown, and a silent node may have been the only one.
	 */
	boolean canSpareSilentNodes(SyncView view) {
		SyncMark mark = view.latestMark();
		int intact = view.count((node) -> mark.hasIncarnation(node.incarnation()));
		int listed = view.names().size();
		return view.sources().size() >= view.quorum() && !mark.isSuspended() && intact >= mark.neededSources()
				&& intact > listed - QuorumSettings.majority(listed);
	}

	/** Returns whether a whole quorum of the latest mark may have been emptied. */
	final boolean mayHaveLostValues(SyncView view) {
		SyncMark mark = view.latestMark();
		return view.count((node) -> hasKeptData(node, mark)) < mark.neededSources();
	}

	private static boolean wasListed(NodeReading node, SyncView view) {
		return hasKeptData(node, view.latestMark())
				|| view.latestMark().names().contains(view.names().get(node.node()));
	}

	private static boolean hasKeptData(NodeReading node, SyncMark mark) {
		return mark.hasIncarnation(node.incarnation()) || node.mark().members().equals(mark.members());
	}

	/**
	 * Returns whether a pass that began with one view still serves its purpose in
	 * another.
	 */
	boolean mayContinue(SyncView begun, SyncView now) {
		return begun.nextMark().equals(now.nextMark()) && mayMark(begun) == mayMark(now);
	}

	/**
	 * Returns the value that a quorum read would return. Spreading an older one, even for
	 * a moment, would let a quorum agree on it.
	 * @param found the values of the sources that have one, beginning with the scanned
	 * node
	 */
	Answer.Saved latest(List<Answer.Saved> found) {
		return found.stream().max(Comparator.comparing(Answer.Saved::value)).orElseThrow();
	}

	/**
	 * Returns whether a page was read quickly enough to trust its remaining lives. A
	 * pause between two nodes would shift them.
	 */
	boolean isFresh(long tookNanos, long allowedNanos) {
		return tookNanos <= allowedNanos;
	}

}
