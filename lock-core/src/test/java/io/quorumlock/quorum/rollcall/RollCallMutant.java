package io.quorumlock.quorum.rollcall;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeNotes;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.Operation;
import io.quorumlock.node.Seal;
import io.quorumlock.node.StatusRules;
import io.quorumlock.simulation.Fault;
import io.quorumlock.simulation.Participation;
import io.quorumlock.simulation.Plan;
import io.quorumlock.simulation.RollCallHistories;
import io.quorumlock.time.Moment;

/** The roll call with one of its rules left out, which the simulation must notice. */
public final class RollCallMutant extends RollCallHistories {

	private final String name;

	private RollCallRules rules = super.rollCallRules();

	private Supplier<StatusRules> nodes = super::statusRules;

	private UnaryOperator<Plan> plans = UnaryOperator.identity();

	private boolean hasOlder;

	private long likelySeed;

	private RollCallMutant(String name) {
		this.name = name;
	}

	public static List<RollCallMutant> all() {
		return List.of(of("a quarantine that just ends sooner", new QuickRules() {
			@Override
			boolean isOver(List<String> awaited) {
				return true;
			}
		}).caughtBy(12), of("newcomer trusts its whole lease", new QuickRules() {
			@Override
			Moment trustedUntil(Moment brief, Moment knownUntil, boolean isOfPresentEpoch) {
				return brief.plus(Plan.LEASE.toNanos());
			}
		}), of("lift before the short time", new QuickRules() {
			@Override
			Duration earliestLift() {
				return Duration.ZERO;
			}
		}).caughtBy(99), of("roll that never runs out", new QuickRules() {
			@Override
			boolean wasGoodAtBeginning(long leftNanos, long ageNanos) {
				return true;
			}
		}).on(Fault.CUT, Fault.PAUSE, Fault.FLUSH).caughtBy(88), of("no confirmation needed", new QuickRules() {
			@Override
			boolean isConfirmed(int lacking, int others) {
				return true;
			}
		}), of("one confirmation suffices", new QuickRules() {
			@Override
			boolean isConfirmed(int lacking, int others) {
				return lacking == 0 || lacking < others;
			}
		}), of("confirmed as soon as the other has beaten", new QuickRules() {
			@Override
			boolean mayLackUs(Attendee other, long digest, long presentMillis) {
				return super.mayLackUs(other, digest, presentMillis) && other.ageMillis() >= presentMillis;
			}
		}), of("silent instance ignored too soon", new QuickRules() {
			@Override
			boolean mayLackUs(Attendee other, long digest, long presentMillis) {
				return super.mayLackUs(other, digest, presentMillis) && other.ageMillis() < 2000;
			}
		}), of("newcomer may lift", new QuickRules() {
			@Override
			boolean isGood(boolean isKnown, boolean isSealed) {
				return isSealed;
			}
		}).on(Fault.DEAFNESS, Fault.CUT, Fault.KILL, Fault.FLUSH).caughtBy(2322),
				of("roll taken in a quarantine", new QuickRules() {
					@Override
					boolean mayTakeRoll(boolean votes) {
						return true;
					}
				}), of("known in a quarantine", new QuickRules() {
					@Override
					boolean mayBecomeKnown(boolean votes) {
						return true;
					}
				}), of("ready before the leases are registered again", new QuickRules() {
					@Override
					boolean isReady(Holdings holdings, int node, long epoch) {
						return holdings.areSessionsOf(node, epoch);
					}
				}).on(Fault.DELAY, Fault.CUT, Fault.FLUSH).caughtBy(50),
				of("ready with a session from before the loss", new QuickRules() {
					@Override
					boolean isReady(Holdings holdings, int node, long epoch) {
						return !holdings.countsFormerVote(node);
					}
				}).on(Fault.DELAY, Fault.FLUSH), of("any entry counts as ready", new QuickRules() {
					@Override
					boolean hasReportedBack(Presence presence, long incarnation) {
						return true;
					}
				}).caughtBy(26), of("overtaken answer counts", new QuickRules() {
					@Override
					boolean isLatest(long number, long lastHeard, long written) {
						return true;
					}
				}).on(Fault.DELAY, Fault.CLOSE), of("times count from the answer", new QuickRules() {
					@Override
					Moment countsFrom(Moment sentAt, Moment answeredAt) {
						return answeredAt;
					}
				}).on(Fault.DELAY, Fault.PAUSE, Fault.CUT).caughtBy(45),
				of("leaves while it holds a lock", new QuickRules() {
					@Override
					boolean leaves(boolean keepsLocks) {
						return true;
					}
				}).on(Fault.CLOSE, Fault.FLUSH), ofNodes("entries without stamps", () -> new SealingEagerly() {
					@Override
					protected long newStamp(NodeState node) {
						return 1;
					}
				}).on(Fault.CUT, Fault.ONE_WAY_CUT, Fault.PAUSE),
				ofNodes("lift for any incarnation", () -> new SealingEagerly() {
					@Override
					protected boolean isMeant(Operation.Lift lift, Incarnation incarnation) {
						return true;
					}
				}).on(Fault.DELAY, Fault.FLUSH).caughtBy(52),
				ofNodes("roll of a node that is not sealed", () -> new SealingEagerly() {
					@Override
					protected boolean isComplete(boolean isSealed, boolean hasStrangers) {
						return true;
					}
				}).withOlder().on(Fault.FLUSH, Fault.CUT),
				ofNodes("seal ignores an older session", () -> new SealingEagerly() {
					@Override
					protected boolean isComplete(boolean isSealed, boolean hasStrangers) {
						return isSealed;
					}
				}).withOlder().on(Fault.FLUSH, Fault.CUT).caughtBy(20),
				ofNodes("lift that lowers the token floor", () -> new SealingEagerly() {
					@Override
					protected Incarnation lifted(Incarnation incarnation, NodeState node) {
						return new Incarnation(incarnation.startedAt(), node.nowMicros(),
								incarnation.longestLeaseMillis(), incarnation.cause(), Seal.LIFTED);
					}
				}).caughtBy(225), ofNodes("guard that falls at once", () -> new SealingEagerly() {
					@Override
					protected boolean mayFall(Incarnation incarnation, NodeNotes notes, long nextMillis,
							NodeState node) {
						return node.votes();
					}
				}).on(Fault.SHORT_GUARDS, Fault.NODE_CRASH, Fault.CUT));
	}

	private static RollCallMutant of(String name, RollCallRules rules) {
		RollCallMutant mutant = new RollCallMutant(name);
		mutant.rules = rules;
		return mutant;
	}

	private static RollCallMutant ofNodes(String name, Supplier<StatusRules> nodes) {
		RollCallMutant mutant = new RollCallMutant(name);
		mutant.nodes = nodes;
		return mutant;
	}

	/** Names the faults under which the rule matters most often. */
	private RollCallMutant on(Fault first, Fault... others) {
		this.plans = (plan) -> plan.focused(1, 40, first, others);
		return this;
	}

	private RollCallMutant withOlder() {
		this.hasOlder = true;
		return this;
	}

	/** Names a history that has caught this mutant, which saves a long search. */
	private RollCallMutant caughtBy(long seed) {
		this.likelySeed = seed;
		return this;
	}

	public long likelySeed() {
		return this.likelySeed;
	}

	@Override
	public Plan plan(long seed) {
		return this.plans.apply(super.plan(seed));
	}

	@Override
	public Participation participation(Plan plan, SplittableRandom random) {
		return (this.hasOlder && random.nextInt(3) == 0) ? Participation.OLDER_VERSION : Participation.TAKES_PART;
	}

	@Override
	protected RollCallRules rollCallRules() {
		return this.rules;
	}

	@Override
	protected StatusRules statusRules() {
		return this.nodes.get();
	}

	@Override
	public String toString() {
		return this.name;
	}

}
