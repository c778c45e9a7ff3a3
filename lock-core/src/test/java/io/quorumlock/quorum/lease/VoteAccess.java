package io.quorumlock.quorum.lease;

import java.util.Objects;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.node.SessionId;
import io.quorumlock.quorum.session.Session;

/** Lets the simulation see on which votes a lease rests. */
public final class VoteAccess {

	private VoteAccess() {
	}

	/** Returns the valid sessions under which a lease counts a vote of a node. */
	public static Stream<SessionId> sessions(Lease lease, int node) {
		QuorumLease granted = ((CallerLease) lease).lease();
		LeaseGroup group = granted.group();
		return Stream
			.of(granted.voterSet().includes(node) ? group.sessions().current(node) : null,
					granted.voterSet().includesFormer(node) ? group.sessions().former(node) : null)
			.filter(Objects::nonNull)
			.filter((session) -> session.deadline() != null && session.deadline().isAhead(group.thread().ticker()))
			.map(Session::id);
	}

}
