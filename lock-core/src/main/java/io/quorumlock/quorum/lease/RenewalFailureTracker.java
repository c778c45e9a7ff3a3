package io.quorumlock.quorum.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import org.slf4j.Logger;

/**
 * Tracks on which nodes the latest renewal of a {@link LeaseGroup} has failed. A lease is
 * <em>at risk</em> while its other nodes are too few for a quorum, because it is then
 * lost at its deadline unless a renewal succeeds. Only the engine thread uses this class.
 */
public final class RenewalFailureTracker {

	private static final Logger logger = Loggers.get(RenewalFailureTracker.class);

	private final LeaseGroup group;

	private final List<Runnable> observers = new ArrayList<>();

	/** The nodes whose latest renewal has failed, as a bit set. */
	private int failing;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	RenewalFailureTracker(LeaseGroup group) {
		this.group = group;
	}

	/**
	 * Adds an observer, which runs in a later task whenever the risk may have changed.
	 * @return a task that removes the observer
	 */
	public Runnable observe(Runnable observer) {
		this.observers.add(observer);
		return () -> this.observers.remove(observer);
	}

	/** Returns whether the leases of a voter set are at risk. */
	public boolean threatens(VoterSet voterSet) {
		return this.failing != 0 && voterSet.votesWithout(this.failing) < this.group.nodes().quorum();
	}

	boolean hasFailed(int node) {
		return (this.failing & 1 << node) != 0;
	}

	/** Notes the result of a renewal, or of the opening of a session. */
	void note(int node, boolean hasFailed) {
		if (hasFailed != hasFailed(node)) {
			this.failing ^= 1 << node;
			this.group.thread().timers().later(this::changed);
		}
	}

	private void changed() {
		List.copyOf(this.observers).forEach(Runnable::run);
		// A role reports its own risk
		List<CallerLease> locks = new ArrayList<>();
		for (VoterSet voterSet : this.group.voterSets()) {
			if (threatens(voterSet)) {
				for (QuorumLease lease : voterSet.leases().copy()) {
					lease.callers().stream().filter((each) -> !each.isOfRole() && each.isLive()).forEach(locks::add);
				}
			}
		}
		if (locks.isEmpty()) {
			this.warnOnce.reset();
		}
		else {
			CallerLease first = locks.get(0);
			this.warnOnce.atWarn()
				.addKeyValue("lock", first.lock().name())
				.log("The locks of this instance are at risk, because the store has not renewed them (held: {}, among "
						+ "them '{}'). They are lost in {} ms unless a renewal succeeds. Unless another warning names "
						+ "the cause, check the store and the connection to it", locks.size(), first.lock(),
						Math.max(0, TimeUnit.NANOSECONDS.toMillis(first.lease().remainingNanos())));
		}
	}

}
