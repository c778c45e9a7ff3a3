package io.quorumlock.quorum.link;

import java.util.function.Consumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;

/** Links that break one rule when their node is slow or overloaded. */
public final class OverloadedLinkMutants {

	public static final OverloadRules NEVER_DOWN = new OverloadRules() {

		@Override
		boolean isDown(long silentNanos, long timeoutNanos) {
			return false;
		}

	};

	public static final OverloadRules BLAMING_THE_LINE = new OverloadRules() {

		@Override
		long silentSince(long sentAt, long lastAnswerAt) {
			return sentAt;
		}

	};

	public static final OverloadRules RENEWING_LAST = new OverloadRules() {

		@Override
		Priority priority(Operation operation) {
			return (operation instanceof Operation.Renew) ? Priority.ACQUIRE : super.priority(operation);
		}

	};

	public static final OverloadRules RELEASING_LAST = new OverloadRules() {

		@Override
		Priority priority(Operation operation) {
			return (operation instanceof Operation.Release) ? Priority.ACQUIRE : super.priority(operation);
		}

	};

	public static final OverloadRules HOLDING_BACK_RELEASES = new OverloadRules() {

		@Override
		boolean passesBreaker(Operation operation) {
			return operation instanceof Operation.Renew;
		}

	};

	public static final OverloadRules OLDEST_FIRST = new OverloadRules() {

		@Override
		boolean servesNewestFirst(boolean oldestGaveUp) {
			return false;
		}

	};

	public static final OverloadRules WITHOUT_LIMIT = new OverloadRules() {

		@Override
		int queueLimit() {
			return Integer.MAX_VALUE;
		}

	};

	private OverloadedLinkMutants() {
	}

	public static NodeLink withRules(LeaseNode node, LinkSettings settings, Ticker ticker, Timers timers,
			OverloadRules rules) {
		return new NodeLink(node, settings, ticker, timers, rules);
	}

	public static NodeLink givingUpWhenOverdue(LeaseNode node, LinkSettings settings, Ticker ticker, Timers timers) {
		return new NodeLink(node, settings, ticker, timers) {

			@Override
			public void send(Operation operation, Consumer<Answer> reply) {
				super.send(operation,
						(answer) -> reply
							.accept((answer instanceof Answer.Overdue late && operation instanceof Operation.Acquire)
									? new Answer.Unanswered(late.reason()) : answer));
			}

		};
	}

	public static NodeLink neverOverdue(LeaseNode node, LinkSettings settings, Ticker ticker, Timers timers) {
		return new NodeLink(node, settings, ticker, timers) {

			@Override
			public void send(Operation operation, Consumer<Answer> reply) {
				super.send(operation, (answer) -> {
					if (!(answer instanceof Answer.Overdue)) {
						reply.accept(answer);
					}
				});
			}

		};
	}

	public static NodeLink neverNeeded(LeaseNode node, LinkSettings settings, Ticker ticker, Timers timers) {
		return new NodeLink(node, settings, ticker, timers) {

			@Override
			public boolean isNeeded() {
				return false;
			}

		};
	}

	public static NodeLink neverBack(LeaseNode node, LinkSettings settings, Ticker ticker, Timers timers) {
		return new NodeLink(node, settings, ticker, timers) {

			@Override
			boolean isAvailable() {
				return false;
			}

		};
	}

	public static NodeLink findingEverythingFree(LeaseNode node, LinkSettings settings, Ticker ticker, Timers timers) {
		return new NodeLink(node, settings, ticker, timers) {

			@Override
			public void send(Operation operation, Consumer<Answer> reply) {
				super.send(operation,
						(answer) -> reply
							.accept((operation instanceof Operation.QueryOwner && answer instanceof Answer.Taken taken)
									? new Answer.Free(taken.highestToken()) : answer));
			}

		};
	}

	public static NodeLink takingEveryWithdrawalForGivingUp(LeaseNode node, LinkSettings settings, Ticker ticker,
			Timers timers) {
		return new NodeLink(node, settings, ticker, timers) {

			@Override
			public void withdraw(long lease, String name) {
				gaveUp(lease, name);
				super.withdraw(lease, name);
			}

		};
	}

	public static NodeLink neverWithdrawing(LeaseNode node, LinkSettings settings, Ticker ticker, Timers timers) {
		return new NodeLink(node, settings, ticker, timers) {

			@Override
			public void withdraw(long lease, String name) {
			}

		};
	}

}
