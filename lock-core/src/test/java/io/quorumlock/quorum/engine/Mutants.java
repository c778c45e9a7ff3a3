package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;

import io.quorumlock.election.campaign.ElectionMutants;
import io.quorumlock.node.NodeMutants;
import io.quorumlock.node.NodeRules;
import io.quorumlock.quorum.lease.LeaseGroupMutants;
import io.quorumlock.quorum.queue.HandOverMutants;
import io.quorumlock.quorum.session.CountingFromReply;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.simulation.Fault;
import io.quorumlock.simulation.SimulatedMailbox;

/**
 * One mutant for each rule of the protocol.
 */
final class Mutants {

	static final List<Mutant> ALL = List.of(new Mutant("no drift margin").withDrift(new ClockDrift(0, Duration.ZERO)),
			new Mutant("one permit too many") {

				@Override
				public int permits(int agreed) {
					return agreed + 1;
				}

			}, new Mutant("release without owner check").withRules(NodeMutants.RELEASING_FOR_ALL),
			new Mutant("quorum of N/2")
				.withRules((index) -> (index == 0) ? NodeMutants.VOTING_FOR_ALL : new NodeRules()),
			new Mutant("deadline from the reply").withParts((parts) -> parts.withTimes(CountingFromReply::new)),
			new Mutant("deadline the latest instead of the quorum-th latest")
				.withParts((parts) -> parts.withGroups(LeaseGroupMutants.LatestDeadline::new)),
			new Mutant("renewal counted on one node")
				.withParts((parts) -> parts.withLinks(LinkMutants.renewalCountsForAll())),
			new Mutant("a gone session revived").withParts((parts) -> parts.withLinks(LinkMutants::revivingSessions))
				.caughtBy(859),
			new Mutant("a vote counted under a replaced session")
				.withParts((parts) -> parts.withGroups(LeaseGroupMutants.KeepingVotesOfEndedSessions::new))
				.caughtBy(108),
			new Mutant("acquire without a living session").withRules(NodeMutants.GRANTING_WITHOUT_SESSION)
				.withPlans((plan) -> plan.focused(2, 200, Fault.RESET, Fault.DELAY)),
			new Mutant("no STALE check").withRules(NodeMutants.GRANTING_STALE_TOKENS),
			new Mutant("token checked on one node only")
				.withRules((index) -> (index == 0) ? new NodeRules() : NodeMutants.GRANTING_STALE_TOKENS)
				.caughtBy(31),
			new Mutant("block not reserved in the fence").withRules(NodeMutants.RESERVING_ONE_TOKEN)
				.withPlans((plan) -> plan.focused(3, 5, Fault.SKEW).fightOver(6))
				.caughtBy(53),
			new Mutant("no restart guard").withGuard(Duration.ZERO),
			new Mutant("session that outlives a restart").withRules(NodeMutants.KEEPING_SESSIONS)
				.withPlans((plan) -> plan.focused(3, 5, Fault.TAIL_LOST, Fault.CUT)),
			new Mutant("marker not lost with each table").withRules(NodeMutants.MISSING_EMPTIED_TABLES)
				.withPlans((plan) -> plan.focused(1, 5, Fault.TABLE_EMPTIED)),
			new Mutant("marker that is copied with the data").withRules(NodeMutants.MISSING_COPIES)
				.withPlans((plan) -> plan.focused(1, 5, Fault.OLDER_DATA)),
			new Mutant("marker that outlives a restart").withRules(NodeMutants.MISSING_RESTARTS)
				.withPlans((plan) -> plan.focused(1, 5, Fault.TAIL_LOST)),
			new Mutant("marker from the future accepted").withRules(NodeMutants.WAITING_FOR_THE_FUTURE)
				.withPlans((plan) -> plan.focused(1, 5, Fault.NODE_CLOCK_CORRECTED)),
			new Mutant("fence from the future that no token may exceed")
				.withRules(NodeMutants.KEEPING_TOKENS_BELOW_FENCES)
				.withPlans((plan) -> plan.focused(1, 5, Fault.NODE_CLOCK_CORRECTED)),
			new Mutant("longest lease time forgotten by a restarted node").withRules(NodeMutants.FORGETTING_LEASE_TIMES)
				.withPlans(
						(plan) -> plan.focused(1, 20, Fault.SHORT_GUARDS, Fault.NODE_CRASH, Fault.CUT, Fault.RESTART))
				.caughtBy(23),
			new Mutant("guard of whoever connects first applied to all").withRules(NodeMutants.APPLYING_THE_FIRST_GUARD)
				.withPlans((plan) -> plan.focused(1, 3, Fault.SHORT_NEIGHBOR, Fault.FLUSH, Fault.CUT).fightOver(2))
				.caughtBy(40),
			new Mutant("wake-up without a question in case it is lost")
				.withRetry(new RetrySettings(Duration.ofMinutes(1), 1, 0, Duration.ofMinutes(1)))
				.withPlans((plan) -> plan.focused(3, 1, Fault.DEAFNESS))
				.caughtBy(69),
			new Mutant("grant on release to who is gone").withRules(NodeMutants.SERVING_LOST_CONNECTIONS)
				.withPlans((plan) -> plan.focused(3, 20, Fault.KILL).fightOver(6)),
			new Mutant("no self-fencing").withParts((parts) -> parts.withGroups(LeaseGroupMutants.NeverLosing::new)),
			new Mutant("expired lease reported as released")
				.withParts((parts) -> parts.withGroups(LeaseGroupMutants.ReleasingExpiredLeases::new)),
			new Mutant("lost lease not released")
				.withParts((parts) -> parts.withGroups(LeaseGroupMutants.KeepingLostGrants::new)),
			new Mutant("release only where known granted")
				.withParts((parts) -> parts.withLinks(LinkMutants::releasingKnownGrantsOnly)),
			new Mutant("release not repeated").withParts((parts) -> parts.withLinks(LinkMutants::releasingOnce)),
			new Mutant("regrant counted when the lease was lost meanwhile")
				.withParts((parts) -> parts.withGroups(LeaseGroupMutants.CountingLateVotes::new))
				.withPlans((plan) -> plan.focused(5, 300, Fault.CLIENT_STEP, Fault.PAUSE, Fault.DELAY))
				.caughtBy(200),
			new Mutant("one lease number per client").withParts((parts) -> parts.withNumbers(() -> 1)),
			new Mutant("hand-off without minimum remainder")
				.withParts((parts) -> parts.withHandOffs(HandOverMutants.ANY_REMAINDER))
				.withPlans((plan) -> plan.focused(3, 20, Fault.CUT, Fault.NODE_STOP).fightOver(1)),
			new Mutant("token reused across a hand-off")
				.withParts((parts) -> parts.withHandOffs(HandOverMutants.SAME_TOKEN)),
			new Mutant("waiter that swallows a hand-off")
				.withParts((parts) -> parts.withHandOffs(HandOverMutants.TO_WHOM_HAS_LEFT)),
			new Mutant("budget ignored").withParts((parts) -> parts.withHandOffs(HandOverMutants.WITHOUT_BUDGET)),
			new Mutant("grant on release to a dead session").withRules(NodeMutants.SERVING_DEAD_SESSIONS)
				.withPlans((plan) -> plan.focused(3, 20, Fault.KILL, Fault.PAUSE).fightOver(6))
				.caughtBy(43),
			new Mutant("grant on release with a token not above the fence").withRules(NodeMutants.SERVING_STALE_TOKENS),
			new Mutant("grant on release counted on one node")
				.withParts((parts) -> parts.withLinks(LinkMutants.messageCountsForAll())),
			new Mutant("checkpoint not confirmed").withParts((parts) -> parts.withLinks(LinkMutants::savingUnconfirmed))
				.caughtBy(502),
			new Mutant("work of a leader not waited for").withElections(ElectionMutants.NOT_WAITING_FOR_WORK),
			new Mutant("gate open while work ends").withElections(ElectionMutants.CLOSING_TOO_LATE),
			new Mutant("gate open before the listeners are ready").withElections(ElectionMutants.OPENING_TOO_EARLY),
			new Mutant("work that takes too long not cancelled").withElections(ElectionMutants.NOT_CANCELLING_WORK),
			new Mutant("end of a term told twice").withElections(ElectionMutants.TELLING_TWICE),
			new Mutant("end of a term not told").withElections(ElectionMutants.NOT_TELLING),
			new Mutant("no campaign after a loss").withElections(ElectionMutants.GIVING_UP).caughtBy(43),
			new Mutant("listeners not waited for").withMailboxes((process) -> new SimulatedMailbox(process) {

				@Override
				public void take(long nanos) {
				}

			}),
			new Mutant("listeners called by the protocol").withMailboxes((process) -> new SimulatedMailbox(process) {

				@Override
				public void execute(Runnable task) {
					task.run();
				}

			}));

	private Mutants() {
	}

}
