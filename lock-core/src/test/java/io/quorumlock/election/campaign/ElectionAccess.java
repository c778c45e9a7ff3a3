package io.quorumlock.election.campaign;

import java.util.concurrent.Executor;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipState;
import io.quorumlock.election.term.LeaderGate;
import io.quorumlock.election.term.LeaderGateAccess;
import io.quorumlock.election.term.LeadershipListener;
import io.quorumlock.election.term.RoleEventDispatcher;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.time.Ticker;
import org.assertj.core.util.introspection.FieldSupport;
import org.jspecify.annotations.Nullable;

/**
 * Makes elections whose events are delivered on threads of the test's, and looks into
 * them without touching them: asking whether an instance is the leader may end its lease.
 */
public final class ElectionAccess {

	private ElectionAccess() {
	}

	/**
	 * An election without threads of its own.
	 * @param engine takes the leases
	 * @param settings how to campaign for a role
	 * @param listener told what happens
	 * @param mailboxes where the events of a role are delivered, one after the other
	 * @return the election
	 */
	public static LeaderElection election(LockEngine engine, Function<String, RoleSettings> settings,
			LeadershipListener listener, Function<String, ? extends Executor> mailboxes) {
		return election(engine, settings, listener, mailboxes, LeaderGate::new);
	}

	static LeaderElection election(LockEngine engine, Function<String, RoleSettings> settings,
			LeadershipListener listener, Function<String, ? extends Executor> mailboxes, LeaderGate.Factory gates) {
		return new QuorumLeaderElection(engine.coordination(), settings,
				(role) -> new RoleEventDispatcher(role, engine.ticker(), listener, mailboxes.apply(role)), gates);
	}

	/**
	 * The lease of the term that an instance leads, is about to lead or gives up.
	 * @param leadership the instance's view of a role
	 * @return the lease, {@code null} if there is no term
	 */
	public static @Nullable Lease lease(Leadership leadership) {
		LeaderGate gate = ((CampaignLeadership) leadership).gate();
		return (gate != null) ? gate.lease() : null;
	}

	/**
	 * Whether an instance would say that it leads.
	 * @param leadership the instance's view of a role
	 * @param ticker the instance's clocks
	 * @return what it would say
	 */
	public static boolean isOpen(Leadership leadership, Ticker ticker) {
		LeaderGate gate = ((CampaignLeadership) leadership).gate();
		return gate != null && LeaderGateAccess.isMarkedOpen(gate) && EngineAccess.wouldBeHeld(gate.lease(), ticker);
	}

	/**
	 * When an instance last watched, tried or led.
	 * @param leadership the instance's view of a role
	 * @return nanoseconds of its ticker
	 */
	public static long activeAt(Leadership leadership) {
		return FieldSupport.EXTRACTION.fieldValue("activeAt", Long.class,
				((CampaignLeadership) leadership).campaign.acquirer);
	}

	/**
	 * The state of an instance.
	 * @param leadership the instance's view of a role
	 * @return its state
	 */
	public static LeadershipState state(Leadership leadership) {
		return ((CampaignLeadership) leadership).campaign.transitions.state();
	}

}
