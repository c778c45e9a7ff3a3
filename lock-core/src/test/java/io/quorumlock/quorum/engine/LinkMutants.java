package io.quorumlock.quorum.engine;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.engine.EngineParts.LinkFactory;
import io.quorumlock.quorum.link.LinkSettings;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;

/**
 * Links that pass on something else than what happened.
 */
final class LinkMutants {

	private LinkMutants() {
	}

	/** A renewal that any node has confirmed counts on those that did not answer too. */
	static LinkFactory renewalCountsForAll() {
		long[] confirmedAt = { Long.MIN_VALUE };
		return (node, settings, ticker, timers) -> new NodeLink(node, settings, ticker, timers) {

			@Override
			public void send(Operation operation, Consumer<Answer> reply) {
				super.send(operation, (answer) -> {
					boolean renewal = operation instanceof Operation.Renew;
					if (renewal && !(answer instanceof Answer.Missing)) {
						confirmedAt[0] = ticker.nanos();
					}
					boolean elsewhere = renewal && ticker.nanos() - confirmedAt[0] < 1_000_000_000;
					reply.accept((elsewhere && answer instanceof Answer.Missing) ? new Answer.Ok() : answer);
				});
			}

		};
	}

	/** The message of one node about a lease counts as that of all nodes. */
	static LinkFactory messageCountsForAll() {
		Map<String, List<Consumer<String>>> listeners = new ConcurrentHashMap<>();
		return (node, settings, ticker, timers) -> new NodeLink(node, settings, ticker, timers) {

			@Override
			public void subscribe(String channel, Consumer<String> messages) {
				List<Consumer<String>> all = listeners.computeIfAbsent(channel, (key) -> new ArrayList<>());
				all.add(messages);
				super.subscribe(channel, (text) -> List.copyOf(all).forEach((each) -> each.accept(text)));
			}

		};
	}

	static NodeLink revivingSessions(LeaseNode node, LinkSettings settings, Ticker ticker, Timers timers) {
		return new NodeLink(node, settings, ticker, timers) {

			@Override
			public void send(Operation operation, Consumer<Answer> reply) {
				super.send(operation, (answer) -> {
					if (operation instanceof Operation.Renew renew && answer instanceof Answer.Gone) {
						super.send(new Operation.Open(renew.session(), renew.leaseMillis(), "revived", "replies"),
								reply);
					}
					else {
						reply.accept(answer);
					}
				});
			}

		};
	}

	static NodeLink releasingKnownGrantsOnly(LeaseNode node, LinkSettings settings, Ticker ticker, Timers timers) {
		Set<Long> granted = new HashSet<>();
		return new NodeLink(node, settings, ticker, timers) {

			@Override
			public void send(Operation operation, Consumer<Answer> reply) {
				if (operation instanceof Operation.Release release && !granted.contains(release.lease())) {
					timers.execute(() -> reply.accept(new Answer.Ok()));
					return;
				}
				super.send(operation, noting(operation, granted, reply));
			}

		};
	}

	static NodeLink releasingOnce(LeaseNode node, LinkSettings settings, Ticker ticker, Timers timers) {
		return new NodeLink(node, settings, ticker, timers) {

			@Override
			public void send(Operation operation, Consumer<Answer> reply) {
				super.send(operation,
						(answer) -> reply.accept((operation instanceof Operation.Release) ? new Answer.Ok() : answer));
			}

		};
	}

	/** A value counts as saved by each node that it was sent to. */
	static NodeLink savingUnconfirmed(LeaseNode node, LinkSettings settings, Ticker ticker, Timers timers) {
		return new NodeLink(node, settings, ticker, timers) {

			@Override
			public void send(Operation operation, Consumer<Answer> reply) {
				super.send(operation, (answer) -> reply
					.accept((operation instanceof Operation.SaveValue) ? new Answer.Ok() : answer));
			}

		};
	}

	private static Consumer<Answer> noting(Operation operation, Set<Long> granted, Consumer<Answer> reply) {
		return (answer) -> {
			if (operation instanceof Operation.Acquire acquire && answer instanceof Answer.Granted) {
				granted.add(acquire.lease());
			}
			reply.accept(answer);
		};
	}

}
