package io.quorumlock.quorum.link;

import io.quorumlock.node.Declaration.Rival;

/**
 * The decisions of a {@link ServerAgreement}. They are overridable methods of one class
 * so that the simulation can break each rule and show that it is needed.
 */
public class ServerAgreementRules {

	/** Returns whether an instance with the given restart guard takes part. */
	boolean applies(long guardMillis) {
		return guardMillis > 0;
	}

	/**
	 * Returns whether a new grant of a node counts.
	 * @param isDisputed whether any witness has named a rival
	 */
	boolean counts(boolean isDisputed) {
		return !isDisputed;
	}

	/**
	 * Returns whether a node's grant may form a quorum with that of a witness. An
	 * instance that has just connected does not know its rivals yet.
	 */
	boolean countsBeside(boolean hasConfirmed) {
		return hasConfirmed;
	}

	/** Returns whether a held lease counts the vote that a node has given it again. */
	boolean countsRegrant(boolean rivalsHearInTime) {
		return rivalsHearInTime;
	}

	/**
	 * Returns for how long a process that is no longer connected is still declared. Its
	 * votes count for up to one restart guard after its last answer.
	 */
	long declaredAfterLossMillis(long guardMillis) {
		return guardMillis;
	}

	/**
	 * Returns whether the former process of a node is still declared. To stop as soon as
	 * possible keeps a restart short.
	 */
	boolean declaresFormer(boolean countsItsVotes) {
		return countsItsVotes;
	}

	/** Returns whether a renewal on one node renews the declarations on all nodes. */
	boolean declaresToAll() {
		return true;
	}

	/** Returns whether an instance withdraws its declarations when it shuts down. */
	boolean withdraws(boolean keepsLocks) {
		return !keepsLocks;
	}

	/** Returns whether a rival is forgotten because its witness does not answer. */
	boolean forgets(Rival rival, long sinceReportMillis) {
		return sinceReportMillis >= rival.remainingMillis();
	}

	/** Returns whether a rival is a reason to look the node's address up again. */
	boolean looksUpAgain() {
		return true;
	}

	/**
	 * Returns whether a rival keeps the saved state from being copied to the node. One
	 * that has died or is frozen does not, because a restarted node should have the state
	 * before it votes again.
	 */
	boolean stopsCopying(boolean mayBeRunning) {
		return mayBeRunning;
	}

}
