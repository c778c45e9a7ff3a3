package io.quorumlock.election.term;

/** Lets tests of other packages look into a gate. */
public final class LeaderGateAccess {

	private LeaderGateAccess() {
	}

	/** Unlike {@link LeaderGate#isOpen()}, this does not ask the lease. */
	public static boolean isMarkedOpen(LeaderGate gate) {
		return gate.open;
	}

}
