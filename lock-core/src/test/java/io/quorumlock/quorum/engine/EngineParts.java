package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.LongSupplier;

import io.quorumlock.event.LockListener;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.quorum.lease.LeaseGroup;
import io.quorumlock.quorum.link.LinkSettings;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.queue.HandOverPolicy;
import io.quorumlock.quorum.session.SessionListener;
import io.quorumlock.quorum.session.SessionTimes;
import io.quorumlock.quorum.session.Sessions;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.sync.StateSync;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;

/**
 * The parts of an engine that mutants replace by broken ones.
 */
record EngineParts(LinkFactory links, GroupFactory groups, TimesFactory times, LongSupplier numbers,
		HandOverPolicy handOffs) {

	static EngineParts standard() {
		long[] last = { 0 };
		return new EngineParts(NodeLink::new, LeaseGroup::new,
				(leaseTime, marginNanos, ticker) -> new SessionTimes(leaseTime, marginNanos), () -> ++last[0],
				new HandOverPolicy());
	}

	EngineParts withLinks(LinkFactory others) {
		return new EngineParts(others, this.groups, this.times, this.numbers, this.handOffs);
	}

	EngineParts withGroups(GroupFactory others) {
		return new EngineParts(this.links, others, this.times, this.numbers, this.handOffs);
	}

	EngineParts withTimes(TimesFactory others) {
		return new EngineParts(this.links, this.groups, others, this.numbers, this.handOffs);
	}

	EngineParts withNumbers(LongSupplier others) {
		return new EngineParts(this.links, this.groups, this.times, others, this.handOffs);
	}

	EngineParts withHandOffs(HandOverPolicy other) {
		return new EngineParts(this.links, this.groups, this.times, this.numbers, other);
	}

	@FunctionalInterface
	interface LinkFactory {

		NodeLink create(LeaseNode node, LinkSettings settings, Ticker ticker, Timers timers);

	}

	@FunctionalInterface
	interface TimesFactory {

		SessionTimes create(Duration leaseTime, long marginNanos, Ticker ticker);

	}

	@FunctionalInterface
	interface GroupFactory {

		LeaseGroup create(Duration leaseTime, VotingNodes nodes, StateSync sync, QuorumSettings settings,
				LockListener events, Function<SessionListener, Sessions> sessions);

	}

}
