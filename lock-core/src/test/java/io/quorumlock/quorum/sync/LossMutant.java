package io.quorumlock.quorum.sync;

import java.util.stream.Stream;

import io.quorumlock.node.Answer;
import io.quorumlock.simulation.OneFaultHistories;

/** The rules about a node that has lost data, with one of them left out. */
public final class LossMutant extends OneFaultHistories {

	private final String name;

	private final SyncRules rules;

	private LossMutant(String name, SyncRules rules) {
		this.name = name;
		this.rules = rules;
	}

	public static Stream<LossMutant> all() {
		return Stream.of(new LossMutant("a node speaks for the data that it has lost", new SyncRules() {
			@Override
			boolean hasLostData(NodeReading node, SyncView view) {
				return false;
			}
		}), new LossMutant("a node is in sync while its token floor is ahead", new SyncRules() {
			@Override
			long floorAheadMicros(Answer.VotingStatus status) {
				return 0;
			}
		}));
	}

	@Override
	protected SyncRules syncRules() {
		return this.rules;
	}

	@Override
	public String toString() {
		return this.name;
	}

}
