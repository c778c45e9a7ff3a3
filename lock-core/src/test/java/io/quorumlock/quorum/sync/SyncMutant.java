package io.quorumlock.quorum.sync;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.SavedState;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SyncOperation;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.simulation.NodeChangeHistories;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedRedisNode;

/** The copying of the saved state with one rule left out. */
public final class SyncMutant extends NodeChangeHistories {

	private final String name;

	private final SyncRules rules;

	private final Function<SimulatedClock, SimulatedRedisNode> nodes;

	private SyncMutant(String name, SyncRules rules, Function<SimulatedClock, SimulatedRedisNode> nodes) {
		this.name = name;
		this.rules = rules;
		this.nodes = nodes;
	}

	public static Stream<SyncMutant> all() {
		return Stream.concat(ofInstances().stream(), ofNodes().stream());
	}

	private static List<SyncMutant> ofInstances() {
		List<SyncMutant> all = new ArrayList<>();
		all.add(instance("the mark counts in any incarnation", new SyncRules() {
			@Override
			boolean isInSync(NodeReading node, SyncView view) {
				return describes(view.latestMark(), view) && node.mark().equals(view.latestMark());
			}
		}));
		all.add(instance("the mark counts for any quorum", new SyncRules() {
			@Override
			boolean describes(SyncMark mark, SyncView view) {
				return !mark.isSuspended() && mark.members().size() == view.names().size();
			}
		}));
		all.add(instance("the pass does not wait for the old instances", new SyncRules() {
			@Override
			boolean savesElsewhere(PeerNodeSet other, PeerNodeSet self, int listed) {
				return false;
			}
		}));
		all.add(instance("the mark outlasts a rollback", new SyncRules() {
			@Override
			boolean mustSuspend(SyncView view) {
				return false;
			}
		}));
		all.add(instance("the mark outlasts the use of other nodes", new SyncRules() {
			@Override
			boolean isMarkedForOtherNodes(SyncView view) {
				return false;
			}
		}));
		all.add(instance("the pass does not wait for saves under way", new WithoutFloor() {
			@Override
			boolean isSettled(Answer.SyncStatus status, long longestSaveMicros) {
				return super.isSettled(status, 0);
			}
		}));
		all.add(instance("a node in quarantine gets the mark", new WithoutFloor() {
			@Override
			boolean isSettled(Answer.SyncStatus status, long longestSaveMicros) {
				return status.nodeMicros() - status.incarnation() >= longestSaveMicros;
			}
		}));
		all.add(instance("the earlier nodes need not be listed", new SyncRules() {
			@Override
			boolean listsEarlierNodes(SyncView view) {
				return true;
			}
		}));
		all.add(instance("a silent node is never needed", new SyncRules() {
			@Override
			boolean canSpareSilentNodes(SyncView view) {
				return true;
			}
		}));
		all.add(instance("a pass survives a change of its sources", new SyncRules() {
			@Override
			boolean mayContinue(SyncView begun, SyncView now) {
				return true;
			}
		}));
		all.add(instance("the value of the scanned node is copied", new SyncRules() {
			@Override
			Answer.Saved latest(List<Answer.Saved> found) {
				return found.get(0);
			}
		}));
		all.add(instance("a page counts however long it took to read", new SyncRules() {
			@Override
			boolean isFresh(long tookNanos, long allowedNanos) {
				return true;
			}
		}));
		return all;
	}

	private static List<SyncMutant> ofNodes() {
		List<SyncMutant> all = new ArrayList<>();
		all.add(server("a copy replaces a later value", (clock) -> new SimulatedRedisNode(clock) {
			@Override
			protected boolean replaces(SavedValue copy, SavedValue own) {
				return true;
			}
		}));
		all.add(server("a copy lowers the highest token", (clock) -> new SimulatedRedisNode(clock) {
			@Override
			protected boolean raises(long copy, long own) {
				return true;
			}
		}));
		all.add(server("the highest tokens are not copied", (clock) -> new SimulatedRedisNode(clock) {
			@Override
			protected boolean raises(long copy, long own) {
				return false;
			}
		}));
		all.add(server("the swept token is not copied", (clock) -> new SimulatedRedisNode(clock) {
			@Override
			protected Answer merge(SyncOperation.Merge merge) {
				return super.merge(new SyncOperation.Merge(
						new SavedState(merge.state().values(), merge.state().highestTokens(), 0), merge.nodeMillis()));
			}
		}));
		all.add(server("the life of a copy counts from its arrival", (clock) -> new SimulatedRedisNode(clock) {
			@Override
			protected Answer merge(SyncOperation.Merge merge) {
				return super.merge(new SyncOperation.Merge(merge.state(), nowMillis()));
			}
		}));
		all.add(server("global locks are left out", (clock) -> new SimulatedRedisNode(clock) {
			@Override
			protected boolean includes(String namespace, String name) {
				return name.startsWith(namespace + "/");
			}
		}));
		all.add(server("all namespaces are copied", (clock) -> new SimulatedRedisNode(clock) {
			@Override
			protected boolean includes(String namespace, String name) {
				return true;
			}
		}));
		all.add(server("a claim outlasts its instance", (clock) -> new SimulatedRedisNode(clock) {
			@Override
			protected Answer answer(SyncOperation operation) {
				return super.answer((operation instanceof SyncOperation.Claim claim)
						? new SyncOperation.Claim(claim.namespace(), claim.id(), 1000 * claim.millis()) : operation);
			}
		}));
		all.add(server("the mark outlasts the use of a single node", (clock) -> new SimulatedRedisNode(clock) {
			@Override
			protected Answer answer(SyncOperation operation) {
				return (operation instanceof SyncOperation.WriteRecord write && write.text().isEmpty())
						? new Answer.Ok() : super.answer(operation);
			}
		}));
		return all;
	}

	private static SyncMutant instance(String name, SyncRules rules) {
		return new SyncMutant(name, rules, SimulatedRedisNode::new);
	}

	private static SyncMutant server(String name, Function<SimulatedClock, SimulatedRedisNode> nodes) {
		return new SyncMutant(name, new SyncRules(), nodes);
	}

	@Override
	protected SyncRules syncRules() {
		return this.rules;
	}

	@Override
	public SimulatedRedisNode node(int index, SimulatedClock clock) {
		return this.nodes.apply(clock);
	}

	@Override
	public String toString() {
		return this.name;
	}

	/**
	 * Lets the health show an early mark, which the wait for the token floor would hide.
	 */
	private static class WithoutFloor extends SyncRules {

		@Override
		long floorAheadMicros(Answer.VotingStatus status) {
			return 0;
		}

	}

}
