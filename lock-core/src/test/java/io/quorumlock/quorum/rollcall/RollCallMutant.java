package io.quorumlock.quorum.rollcall;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.quorumlock.node.Incarnation;
import io.quorumlock.node.MemberCount;
import io.quorumlock.node.MembershipEntry;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.MembershipViewRecord;
import io.quorumlock.node.MembershipViewRecord.State;
import io.quorumlock.node.NodeMetadata;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.Operation;
import io.quorumlock.node.ProtocolFlag;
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

	private Version04 version04 = Version04.ABSENT;

	private long likelySeed;

	private RollCallMutant(String name) {
		this.name = name;
	}

	public static List<RollCallMutant> all() {
		return Stream.of(ofInstances(), ofJoining(), ofEarlyEnds(), ofMixedVersions()).flatMap(List::stream).toList();
	}

	private static List<RollCallMutant> ofInstances() {
		return List.of(of("newcomer trusts its whole lease", new QuickRules() {
			@Override
			Moment trustedUntil(Moment brief, Moment knownUntil, boolean isOfPresentEpoch) {
				return brief.plus(Plan.LEASE.toNanos());
			}
		}).caughtBy(42), of("view that never runs out", new QuickRules() {
			@Override
			boolean wasGoodAtBeginning(long leftNanos, long ageNanos) {
				return true;
			}
		}).on(Fault.CUT, Fault.PAUSE, Fault.FLUSH).caughtBy(191),
				of("ready before the leases are registered again", new QuickRules() {
					@Override
					boolean isReady(InstanceHoldings holdings, int node, long epoch) {
						return holdings.areSessionsOf(node, epoch);
					}
				}).on(Fault.DELAY, Fault.CUT, Fault.FLUSH).caughtBy(33),
				of("ready with a session from before the loss", new QuickRules() {
					@Override
					boolean isReady(InstanceHoldings holdings, int node, long epoch) {
						return !holdings.countsFormerVote(node);
					}
				}).on(Fault.DELAY, Fault.FLUSH), of("times count from the answer", new QuickRules() {
					@Override
					Moment countsFrom(Moment sentAt, Moment answeredAt) {
						return answeredAt;
					}
				}).on(Fault.DELAY, Fault.PAUSE, Fault.CUT).caughtBy(66),
				of("leaves while it holds a lock", new QuickRules() {
					@Override
					boolean leaves(boolean keepsLocks) {
						return true;
					}
				}).on(Fault.CLOSE, Fault.FLUSH), of("view that was given up is reported", new QuickRules() {
					@Override
					boolean forgetsWhatIsGivenUp() {
						return false;
					}
				}).on(Fault.DELAY, Fault.CUT, Fault.CLOSE).caughtBy(24),
				of("view that was given up is taken again", new QuickRules() {
					@Override
					boolean mayTake(long number, long givenUpAfter) {
						return true;
					}
				}).on(Fault.DELAY, Fault.CLOSE, Fault.DEAFNESS).caughtBy(497));
	}

	private static List<RollCallMutant> ofJoining() {
		return List.of(of("join does not outdate the view", new QuickNodeRules() {
			@Override
			protected MembershipViewRecord joined(MembershipViewRecord record) {
				return record;
			}
		}), of("join replaces the view at once", new QuickNodeRules() {
			@Override
			protected MembershipViewRecord joined(MembershipViewRecord record) {
				return givenUp(record);
			}
		}), of("non-member gives the view up", new QuickNodeRules() {
			@Override
			protected boolean mayGiveUp(MembershipViewRecord record, MembershipEntry entry) {
				return true;
			}
		}), of("non-member voids the view by leaving", new QuickNodeRules() {
			@Override
			protected boolean givesUp(Operation.Heartbeat heartbeat, MembershipViewRecord record,
					MembershipEntry entry) {
				return super.givesUp(heartbeat, record, entry) || heartbeat.intent() != Operation.Intent.STAYS;
			}
		}).on(Fault.CLOSE, Fault.DEAFNESS, Fault.CUT).caughtBy(341),
				of("asking counts as giving up", new QuickNodeRules() {
					@Override
					protected boolean givesUp(Operation.Heartbeat heartbeat, MembershipViewRecord record,
							MembershipEntry entry) {
						return super.givesUp(heartbeat, record, entry)
								|| (record.state() == State.OUTDATED && mayGiveUp(record, entry));
					}
				}).on(Fault.DEAFNESS, Fault.ONE_WAY_CUT, Fault.CLOSE).caughtBy(186),
				of("giving up names no view", new QuickNodeRules() {
					@Override
					protected boolean givesUp(Operation.Heartbeat heartbeat, MembershipViewRecord record,
							MembershipEntry entry) {
						return super.givesUp(heartbeat, record, entry)
								|| (record.state() == State.OUTDATED && heartbeat.givenUp() != 0);
					}
				}).on(Fault.DEAFNESS, Fault.ONE_WAY_CUT, Fault.CLOSE),
				of("taker is counted late", new QuickNodeRules() {
					@Override
					protected boolean isVoid(MembershipViewRecord record, long nowMillis) {
						return super.isVoid(record, nowMillis)
								|| record.goodUntil() - nowMillis > Plan.LEASE.toMillis() - 20;
					}
				}), of("view's end is early", new QuickNodeRules() {
					@Override
					protected long goodUntil(MembershipViewRecord record, long viewMillis, NodeState node) {
						return super.goodUntil(record, viewMillis / 2, node);
					}
				}).on(Fault.CUT, Fault.PAUSE, Fault.CLOSE).caughtBy(182),
				of("view's end is not renewed", new QuickNodeRules() {
					@Override
					protected long goodUntil(MembershipViewRecord record, long viewMillis, NodeState node) {
						return (record.goodUntil() > 0) ? record.goodUntil()
								: super.goodUntil(record, viewMillis, node);
					}
				}), of("lone view ends a quarantine", new QuickNodeRules() {
					@Override
					protected boolean isGood(MembershipView view, boolean isComplete) {
						return isComplete;
					}

					@Override
					protected boolean isVoid(MembershipViewRecord record, long nowMillis) {
						return super.isVoid(record, nowMillis) || record.view().members() == 1;
					}
				}), of("view handed out in a quarantine", new QuickNodeRules() {
					@Override
					protected boolean handsOut(boolean votes) {
						return true;
					}
				}));
	}

	private static List<RollCallMutant> ofEarlyEnds() {
		return List.of(of("early end before the short time", new QuickNodeRules() {
			@Override
			protected long earliestEarlyEndMillis() {
				return 0;
			}
		}).on(Fault.DEAFNESS, Fault.FLUSH, Fault.CLOSE).caughtBy(117),
				of("reports of different views", new QuickNodeRules() {
					@Override
					protected boolean isReportOf(MembershipView counted, MembershipView reported) {
						return true;
					}
				}).on(Fault.DEAFNESS, Fault.CUT, Fault.FLUSH, Fault.CLOSE).caughtBy(590),
				of("report for any incarnation", new QuickNodeRules() {
					@Override
					protected boolean counts(Operation.Report report, MembershipEntry entry) {
						return true;
					}
				}).on(Fault.DELAY, Fault.ONE_WAY_CUT, Fault.FLUSH),
				of("one report may be missing", new QuickNodeRules() {
					@Override
					protected boolean isBack(MembershipViewRecord record) {
						return record.takers() > 0 && record.takers() >= record.view().members() - 1;
					}
				}), of("early end adopts no view", new QuickNodeRules() {
					@Override
					protected MembershipViewRecord adopted(MembershipViewRecord reported) {
						return givenUp(reported);
					}
				}), ofNodes("early end that lowers the token floor", () -> new FlaggingEagerly(new QuickNodeRules()) {
					@Override
					protected Incarnation withEarlyEnd(Incarnation incarnation, NodeState node) {
						return new Incarnation(incarnation.startedAt(), node.nowMicros(),
								incarnation.longestLeaseMillis(), incarnation.cause(), ProtocolFlag.ENDED_EARLY);
					}
				}).on(Fault.FLUSH, Fault.CLOSE),
				ofNodes("guard that falls at once", () -> new FlaggingEagerly(new QuickNodeRules()) {
					@Override
					protected boolean mayFall(Incarnation incarnation, NodeMetadata metadata, long nextMillis,
							NodeState node) {
						return node.votes();
					}
				}).on(Fault.SHORT_GUARDS, Fault.NODE_CRASH, Fault.CUT));
	}

	private static List<RollCallMutant> ofMixedVersions() {
		return List.of(ofNodes("view of a node that is not flagged", () -> new FlaggingEagerly(new QuickNodeRules()) {
			@Override
			protected boolean isComplete(ProtocolFlag protocolFlag, boolean hasStrangers) {
				return true;
			}
		}).withOlder().on(Fault.FLUSH, Fault.CUT),
				ofNodes("flag ignores an older session", () -> new FlaggingEagerly(new QuickNodeRules()) {
					@Override
					protected boolean isComplete(ProtocolFlag protocolFlag, boolean hasStrangers) {
						return protocolFlag.isPresent();
					}
				}).withOlder().on(Fault.FLUSH, Fault.CUT).caughtBy(231),
				ofNodes("good view under the flag of 0.4", () -> new FlaggingEagerly(new QuickNodeRules()) {
					@Override
					protected boolean isComplete(ProtocolFlag protocolFlag, boolean hasStrangers) {
						return protocolFlag != ProtocolFlag.NONE && !hasStrangers;
					}

					@Override
					protected long unflaggedMillis() {
						return UNFLAGGED_MILLIS;
					}
				}).beside(Version04.HOLDS_LOCKS).on(Fault.CLOSE, Fault.CUT),
				ofNodes("flag of 0.4 is replaced at once", () -> new FlaggingEagerly(new QuickNodeRules()) {
					@Override
					protected boolean mayFlag(ProtocolFlag protocolFlag, boolean isDue, boolean hasOthers) {
						return protocolFlag.isLegacy() || super.mayFlag(protocolFlag, isDue, hasOthers);
					}
				}).beside(Version04.EARLY_ENDS), of("lists of 0.4 are not waited for", new QuickNodeRules() {
					@Override
					protected boolean awaitsLists(ProtocolFlag protocolFlag, MemberCount present, NodeState node) {
						return false;
					}
				}).beside(Version04.EARLY_ENDS), of("lists of 0.4 are waited for too briefly", new QuickNodeRules() {
					@Override
					protected long listMillis() {
						return super.listMillis() / 2;
					}
				}).beside(Version04.EARLY_ENDS).caughtBy(28));
	}

	private static MembershipViewRecord givenUp(MembershipViewRecord record) {
		return new MembershipViewRecord(record.incarnation(), record.calledAt(), record.view(), State.GIVEN_UP,
				record.takers(), record.goodUntil(), record.recountAt());
	}

	private static RollCallMutant of(String name, MembershipRules rules) {
		return ofNodes(name, () -> new FlaggingEagerly(rules));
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

	private RollCallMutant beside(Version04 behavior) {
		this.version04 = behavior;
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
		Participation other = this.hasOlder ? Participation.OLDER_VERSION
				: (this.version04 == Version04.HOLDS_LOCKS) ? Participation.VERSION_0_4 : Participation.TAKES_PART;
		return (random.nextInt(3) == 0) ? other : Participation.TAKES_PART;
	}

	@Override
	protected Version04 version04(Plan plan) {
		return this.version04;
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
