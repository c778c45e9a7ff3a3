package io.quorumlock.election;

import java.time.Instant;

/**
 * An event about the leadership of a role.
 * <p>
 * The events of a role are delivered in order, on a thread that belongs to that role. A
 * slow listener therefore cannot delay the renewal of leases. An event is delivered after
 * the state has changed, so use {@link #isCurrent()} to find out whether it has changed
 * again since. If you campaign while the application starts, a listener that does not
 * exist yet gets the events later, on another thread, and the warm-up does not wait for
 * it.
 * <p>
 * You can rely on the following rules for the events of a role, whatever fails:
 * <ul>
 * <li>The sequence number rises from each event to the next.
 * <li>Each {@link LeadershipGranted} has a higher term than the previous one. The same is
 * true of {@link LeaderChanged}.
 * <li>Each {@code LeadershipGranted} is followed by one {@link LeadershipRevoked} with
 * the same term, unless the process dies.
 * <li>Between those two events, {@link LeadershipAtRisk} and {@link LeadershipRecovered}
 * may alternate. They are followed by at most one {@link LeadershipRevoking}.
 * <li>A slow listener delays the later events of its role, but not those of other roles.
 * <li>A slow or failing listener does not delay the end of a term.
 * {@link Leadership#isLeader()} returns {@code false} at once, and another instance can
 * lead. However, this instance campaigns again only after its listeners have handled the
 * end of the term.
 * </ul>
 * <p>
 * The {@code leadership} health indicator shows how long the listeners have been busy.
 * That includes the listeners that warm up the instance.
 */
public sealed interface LeadershipEvent permits LeadershipGranted, LeadershipAtRisk, LeadershipRecovered,
		LeadershipRevoking, LeadershipRevoked, LeaderChanged {

	/**
	 * Returns the fields that all events have in common.
	 * @return the stamp
	 */
	EventStamp stamp();

	/**
	 * Returns the role that the event is about.
	 * @return the name of the role
	 */
	default String role() {
		return stamp().role();
	}

	/**
	 * Returns the number of the term, which is higher for each new leader of the role. It
	 * is the fencing token of the leader's lease.
	 * @return the term
	 */
	default long term() {
		return stamp().term();
	}

	/**
	 * Returns the instance that leads, or led, in this term.
	 * @return the instance id
	 */
	default String instanceId() {
		return stamp().instanceId();
	}

	/**
	 * Returns a number that rises with each event of this role on this instance.
	 * @return the sequence number
	 */
	default long sequence() {
		return stamp().sequence();
	}

	/**
	 * Returns when the event occurred, by the clock of this instance.
	 * @return the time
	 */
	default Instant timestamp() {
		return stamp().timestamp();
	}

	/**
	 * Returns whether the event still describes the current state, which matters for a
	 * listener that runs late. For example, a {@link LeadershipGranted} event is current
	 * as long as this instance leads in that term.
	 * @return {@code false} if the state has changed since the event
	 */
	default boolean isCurrent() {
		return stamp().current().getAsBoolean();
	}

}
