package io.quorumlock.quorum.sync;

import java.util.List;

/**
 * The statement that every confirmed value of a namespace has reached a quorum of certain
 * nodes. An emptied node gets its former identity back, so the mark names incarnations.
 *
 * @param generation is higher than that of every mark that this mark replaces
 * @param isSuspended whether an instance with other nodes or a lower quorum has run since
 * the mark was set, so that the statement may no longer hold
 * @param members all nodes that were listed
 */
record SyncMark(long generation, int quorum, boolean isSuspended, List<Member> members) {

	/** Takes the place of a missing mark. */
	static final SyncMark NONE = new SyncMark(0, 0, true, List.of());

	boolean exists() {
		return this.generation > 0;
	}

	boolean hasIncarnation(long incarnation) {
		return this.members.stream().anyMatch((member) -> member.incarnation() == incarnation);
	}

	List<String> names() {
		return this.members.stream().map(Member::name).toList();
	}

	/** Returns how many of the members it takes to have one of each of their quorums. */
	int neededSources() {
		return exists() ? this.members.size() - this.quorum + 1 : 0;
	}

	SyncMark suspended() {
		return new SyncMark(this.generation + 1, this.quorum, true, this.members);
	}

	/**
	 * One listed node.
	 *
	 * @param name the name under which the copying instance has listed the node
	 * @param incarnation its incarnation during the pass, or zero if it did not answer
	 */
	record Member(String name, long incarnation) {
	}

}
