package io.quorumlock.node;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.NameRecord.Grant;
import io.quorumlock.node.NameRecord.Waiter;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a node, each time with one left out.
 */
public final class NodeMutants {

	/** A node that grants what it has granted to others. */
	public static final NodeRules VOTING_FOR_ALL = new NodeRules() {

		@Override
		public NodeDecision decide(Operation operation, long connection, NodeState node) {
			NodeDecision decision = super.decide(operation, connection, node);
			boolean refused = operation instanceof Operation.Acquire && decision.answer() instanceof Answer.Taken;
			return refused ? NodeDecision.of(new Answer.Granted()) : decision;
		}

	};

	/** A release frees the name also if it is another lease's. */
	public static final NodeRules RELEASING_FOR_ALL = new NodeRules() {

		@Override
		boolean mayRelease(Operation.Release release, @Nullable Grant grant) {
			return grant != null;
		}

	};

	/** An acquire needs no session, and no latest connection. */
	public static final NodeRules GRANTING_WITHOUT_SESSION = new NodeRules() {

		@Override
		boolean mayAsk(@Nullable SessionRecord session, long connection) {
			return true;
		}

	};

	/** An acquire is granted whatever its token. */
	public static final NodeRules GRANTING_STALE_TOKENS = new NodeRules() {

		@Override
		boolean isStale(Operation.Acquire acquire, long highestToken) {
			return false;
		}

	};

	/** The fence is raised by the first token of a block only. */
	public static final NodeRules RESERVING_ONE_TOKEN = new NodeRules() {

		@Override
		long lastReserved(Operation.Acquire acquire) {
			return acquire.token();
		}

	};

	/** Sessions outlive a restart. */
	public static final NodeRules KEEPING_SESSIONS = new NodeRules() {

		@Override
		public @Nullable SessionRecord living(SessionId id, NodeState node) {
			SessionRecord session = node.session(id);
			return (session != null && session.expiresAt() > node.nowMillis()) ? session : null;
		}

	};

	/** A restarted node waits for the leases that it is told of, but not for others. */
	public static final NodeRules FORGETTING_LEASE_TIMES = new NodeRules() {

		@Override
		public Incarnation next(QuarantineCause cause, long longestLeaseMillis, long nowMicros) {
			return Incarnation.first(nowMicros);
		}

	};

	/** The guard that an emptied node hears first applies to all instances. */
	public static final NodeRules APPLYING_THE_FIRST_GUARD = new NodeRules() {

		@Override
		public StatusRules statusRules() {
			return new StatusRules() {

				@Override
				protected long quarantineEnd(Incarnation incarnation, long guardMillis) {
					return incarnation.quarantineEnd();
				}

			};
		}

	};

	/** The marker lies in one table, and others are emptied without it. */
	public static final NodeRules MISSING_EMPTIED_TABLES = new NodeRules() {

		@Override
		public @Nullable QuarantineCause forgotten(@Nullable IncarnationMarker marker, IncarnationMarker genuine) {
			return (marker != null) ? super.forgotten(marker, genuine) : null;
		}

	};

	/** The marker does not say where the data comes from. */
	public static final NodeRules MISSING_COPIES = new NodeRules() {

		@Override
		public @Nullable QuarantineCause forgotten(@Nullable IncarnationMarker marker, IncarnationMarker genuine) {
			return super.forgotten(marker, (marker != null)
					? new IncarnationMarker(genuine.startedAt(), genuine.run(), marker.data()) : genuine);
		}

	};

	/** The marker does not say when the server was started. */
	public static final NodeRules MISSING_RESTARTS = new NodeRules() {

		@Override
		public @Nullable QuarantineCause forgotten(@Nullable IncarnationMarker marker, IncarnationMarker genuine) {
			return super.forgotten(marker, (marker != null)
					? new IncarnationMarker(genuine.startedAt(), marker.run(), genuine.data()) : genuine);
		}

	};

	/** An incarnation may begin in the future. */
	public static final NodeRules WAITING_FOR_THE_FUTURE = new NodeRules() {

		@Override
		public @Nullable QuarantineCause forgotten(@Nullable IncarnationMarker marker, IncarnationMarker genuine) {
			return super.forgotten(marker, new IncarnationMarker(Long.MAX_VALUE, genuine.run(), genuine.data()));
		}

	};

	/** A fence may lie so far ahead that no token is above it. */
	public static final NodeRules KEEPING_TOKENS_BELOW_FENCES = new NodeRules() {

		@Override
		boolean isAhead(Operation.Acquire acquire, long highestToken, NodeState node) {
			return super.isAhead(acquire, 0, node);
		}

	};

	/** A released name goes to the next in the queue, alive or not. */
	public static final NodeRules SERVING_DEAD_SESSIONS = new NodeRules() {

		@Override
		@Nullable SessionRecord sessionOf(Waiter waiter, NodeState node) {
			return node.session(waiter.session());
		}

	};

	/** A released name goes to the next in the queue, connected or not. */
	public static final NodeRules SERVING_LOST_CONNECTIONS = new NodeRules() {

		@Override
		boolean listens(SessionRecord session, NodeState node) {
			return true;
		}

	};

	/** A released name goes to the next in the queue, whatever its token. */
	public static final NodeRules SERVING_STALE_TOKENS = new NodeRules() {

		@Override
		boolean isStale(Waiter waiter, long highestToken) {
			return false;
		}

	};

	private NodeMutants() {
	}

}
