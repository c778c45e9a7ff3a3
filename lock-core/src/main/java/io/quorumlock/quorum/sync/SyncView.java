package io.quorumlock.quorum.sync;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import io.quorumlock.quorum.sync.SyncMark.Member;

/**
 * The nodes as this instance sees them at one moment.
 *
 * @param names the names of all listed nodes
 * @param sources the nodes that answer, in the order of the list
 */
record SyncView(List<String> names, int quorum, List<NodeReading> sources) {

	/** Returns the mark that replaces all other marks of the sources. */
	SyncMark latestMark() {
		return this.sources.stream()
			.map(NodeReading::mark)
			.max(Comparator.comparingLong(SyncMark::generation).thenComparing(SyncMark::isSuspended))
			.orElse(SyncMark.NONE);
	}

	/** Returns the mark that a pass over the sources sets. */
	SyncMark nextMark() {
		List<Member> members = IntStream.range(0, this.names.size())
			.mapToObj((node) -> new Member(this.names.get(node), source(node).map(NodeReading::incarnation).orElse(0L)))
			.toList();
		return new SyncMark(latestMark().generation() + 1, this.quorum, false, members);
	}

	Optional<NodeReading> source(int node) {
		return this.sources.stream().filter((source) -> source.node() == node).findFirst();
	}

	List<Long> incarnations() {
		return this.sources.stream().map(NodeReading::incarnation).toList();
	}

	/**
	 * Returns the node on which the instances claim the copying. It does not depend on
	 * the order or the names in their lists. There must be a source.
	 */
	int arbiter() {
		return this.sources.stream().min(Comparator.comparingLong(NodeReading::incarnation)).orElseThrow().node();
	}

	/** Returns the names of the listed nodes that do not answer. */
	List<String> silent() {
		return IntStream.range(0, this.names.size())
			.filter((node) -> source(node).isEmpty())
			.mapToObj(this.names::get)
			.toList();
	}

	int count(Predicate<NodeReading> condition) {
		return (int) this.sources.stream().filter(condition).count();
	}

	boolean all(Predicate<NodeReading> condition) {
		return this.sources.stream().allMatch(condition);
	}

}
