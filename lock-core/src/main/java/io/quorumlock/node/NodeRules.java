package io.quorumlock.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.NameRecord.Grant;
import io.quorumlock.node.NameRecord.Waiter;
import io.quorumlock.node.NodeDecision.Message;
import io.quorumlock.time.DefaultTimes;
import org.jspecify.annotations.Nullable;

/**
 * The rules by which a node answers an {@link Operation}, written as a pure function. The
 * package documentation describes the records and the invariants.
 * <p>
 * A store loads what the operation concerns into a {@link NodeState}, calls
 * {@link #decide}, and applies the {@link NodeDecision} atomically. The rules keep no
 * state and do no I/O, so any thread may run them, and the database and the simulation
 * share them. Redis runs the same rules as the script {@code lease-node.lua}. Change both
 * together: tests compare their answers to random sequences of operations. Some small
 * methods are overridable so that tests can break one rule at a time.
 */
public class NodeRules {

	/**
	 * The bound for all numbers. Redis scripts use doubles, which skip integers from here
	 * on.
	 */
	static final long LIMIT = 1L << 53;

	/**
	 * How long a node keeps the record of a held name, which is far longer than a lease
	 * time.
	 */
	public static final long HELD_RETENTION_MILLIS = TimeUnit.DAYS.toMillis(1);

	private static final StatusRules STATUS_RULES = new StatusRules();

	private final long maxSkewMicros;

	private final long fenceRetentionMillis;

	/**
	 * Creates rules that allow one hour of clock skew and keep highest tokens for two
	 * hours.
	 */
	public NodeRules() {
		this(DefaultTimes.MAX_CLOCK_SKEW, DefaultTimes.FENCE_RETENTION);
	}

	public NodeRules(Duration maxClockSkew, Duration fenceRetention) {
		this.maxSkewMicros = TimeUnit.MILLISECONDS.toMicros(maxClockSkew.toMillis());
		this.fenceRetentionMillis = fenceRetention.toMillis();
	}

	/** Returns how far a proposed token may be ahead of the node's clock. */
	public final long maxSkewMicros() {
		return this.maxSkewMicros;
	}

	/** Returns how long the node keeps the highest token of a released name. */
	public final long fenceRetentionMillis() {
		return this.fenceRetentionMillis;
	}

	public NodeDecision decide(Operation operation, long connection, NodeState node) {
		if (operation instanceof Operation.Acquire acquire) {
			return noting(connection, acquire.session(), acquire(acquire, connection, node), node);
		}
		if (operation instanceof Operation.Release release) {
			return noting(connection, release.session(), release(release, node), node);
		}
		if (operation instanceof Operation.Renew renew) {
			return renew(renew, connection, node);
		}
		if (operation instanceof Operation.Open open) {
			return open(open, connection, node);
		}
		if (operation instanceof Operation.Close close) {
			return close(close, node);
		}
		if (operation instanceof Operation.Regrant regrant) {
			return (isNumber(regrant.token()) && isNumber(regrant.highestToken()))
					? noting(connection, regrant.session(), regrant(regrant, connection, node), node)
					: NodeDecision.of(new Answer.Failed("refused: WRONGVALUE"));
		}
		if (operation instanceof Operation.CheckGrant check) {
			return decide(check.asAcquire(), connection, node);
		}
		if (operation instanceof Operation.QueryOwner query) {
			return queryOwner(query, node);
		}
		if (operation instanceof Operation.ListHeld list) {
			return listHeld(list, node);
		}
		if (operation instanceof Operation.Yield given) {
			return yieldName(given, node);
		}
		if (operation instanceof Operation.SaveValue save) {
			return noting(connection, save.session(), saveValue(save, connection, node), node);
		}
		if (operation instanceof Operation.ReadValue read) {
			return noting(connection, read.session(), readValue(read, connection, node), node);
		}
		if (operation instanceof Operation.QueryValue query) {
			return queryValue(query.name(), query.key(), node);
		}
		if (operation instanceof Operation.Announce announce) {
			return announce(announce);
		}
		if (operation instanceof Operation.Heartbeat heartbeat) {
			return statusRules().heartbeat(heartbeat, node);
		}
		return statusRules().queryStatus((Operation.QueryStatus) operation, node);
	}

	/** Returns the rules for the node as a whole. */
	public StatusRules statusRules() {
		return STATUS_RULES;
	}

	/**
	 * Compares the stored incarnation marker with the marker that the server would write
	 * now. Returns why the node may have lost data, or {@code null} if it has lost none.
	 */
	public @Nullable QuarantineCause forgotten(@Nullable IncarnationMarker marker, IncarnationMarker genuine) {
		if (marker == null) {
			return QuarantineCause.EMPTIED;
		}
		if (marker.startedAt() > genuine.startedAt()) {
			return QuarantineCause.CLOCK_SET;
		}
		// Takes precedence over a restart, because the data may be another server's
		if (!marker.data().equals(genuine.data())) {
			return QuarantineCause.RESTORED;
		}
		return marker.run().equals(genuine.run()) ? null : QuarantineCause.RESTARTED;
	}

	/** Returns the incarnation that begins when a node may have lost data. */
	public Incarnation next(QuarantineCause cause, long longestLeaseMillis, long nowMicros) {
		Incarnation first = Incarnation.first(nowMicros);
		Incarnation next = (longestLeaseMillis > 0) ? first.told(longestLeaseMillis, nowMicros) : first;
		return new Incarnation(next.startedAt(), next.votesFrom(), next.longestLeaseMillis(), cause);
	}

	/**
	 * Looks up a session that is alive. A session from a former incarnation is not alive,
	 * because the node may have forgotten what was granted or released in it.
	 * @return the session, or {@code null} if it has ended
	 */
	public @Nullable SessionRecord living(SessionId id, NodeState node) {
		SessionRecord session = node.session(id);
		boolean alive = session != null && session.expiresAt() > node.nowMillis()
				&& session.incarnation() == node.incarnation().startedAt();
		return alive ? session : null;
	}

	/**
	 * Adds a lease to the queue. Returns {@code null} if its token could not be granted,
	 * or if the queue is full.
	 */
	private @Nullable NameRecord enqueue(Operation.Acquire acquire, NameRecord name, NodeState node) {
		long highestToken = highestTokenOf(name, node);
		if (acquire.token() <= highestToken || isAhead(acquire, highestToken, node)) {
			return null;
		}
		NameRecord others = name.without(acquire.session(), acquire.lease());
		if (others.queue().size() >= NameRecord.MAX_QUEUE_LENGTH) {
			others = others.withQueue(others.queue().stream().filter((waiter) -> isAlive(waiter, node)).toList());
		}
		Waiter waiter = new Waiter(acquire.session(), acquire.lease(), acquire.token(), lastReserved(acquire));
		return (others.queue().size() < NameRecord.MAX_QUEUE_LENGTH)
				? others.with(waiter, node.nowMillis() + this.fenceRetentionMillis) : null;
	}

	private NameRecord enqueueHolder(Operation.Regrant regrant, NameRecord name, NodeState node) {
		return name.without(regrant.session(), regrant.lease())
			.with(Waiter.holder(regrant.session(), regrant.lease(), regrant.token()),
					node.nowMillis() + this.fenceRetentionMillis);
	}

	/**
	 * Tells the waiters whose tokens have become too low, because the owner has raised
	 * its token. They can then return to the head of the queue before its release.
	 */
	private List<Message> tellOvertaken(NameRecord name, NodeState node) {
		List<Message> messages = new ArrayList<>();
		for (Waiter waiter : name.queue()) {
			SessionRecord session = (isStale(waiter, name.highestToken()) && !waiter.isHolder())
					? sessionOf(waiter, node) : null;
			if (session != null) {
				messages.add(refusal(waiter, session, name));
			}
		}
		return messages;
	}

	private static Message refusal(Waiter waiter, SessionRecord session, NameRecord name) {
		return message(session, new NodeMessage.Refused(waiter.lease(), waiter.token(), name.highestToken()));
	}

	/**
	 * Grants a released name to the first waiter that is alive, is listening, and has a
	 * token above the highest token. Listening matters because the session of a dead
	 * instance lives on for a while, whereas its connection is gone. A holder that lacks
	 * this vote comes first, and needs no message.
	 */
	private NodeDecision grantToNext(NameRecord name, NodeState node) {
		List<Message> messages = new ArrayList<>();
		for (int i = 0; i < name.queue().size(); i++) {
			Waiter waiter = name.queue().get(i);
			SessionRecord session = sessionOf(waiter, node);
			if (session != null && !waiter.isHolder() && isStale(waiter, name.highestToken())) {
				messages.add(refusal(waiter, session, name));
			}
			else if (session != null && listens(session, node)) {
				List<Waiter> left = List.copyOf(name.queue().subList(i + 1, name.queue().size()));
				if (waiter.isHolder()) {
					Grant held = new Grant(waiter.session(), waiter.lease(), waiter.highestToken(), null);
					return NodeDecision.of(new Answer.Ok(),
							name.withQueue(left)
								.grantedTo(held, Math.max(name.highestToken(), held.token()), heldUntil(node)),
							messages);
				}
				boolean others = left.stream().anyMatch((other) -> isAlive(other, node));
				messages.add(message(session, new NodeMessage.Granted(waiter.lease(), waiter.token(), others)));
				Grant next = new Grant(waiter.session(), waiter.lease(), waiter.token(), null);
				return NodeDecision.of(new Answer.Ok(),
						name.withQueue(left).grantedTo(next, waiter.highestToken(), heldUntil(node)), messages);
			}
		}
		return NodeDecision.of(new Answer.Ok(), name.withQueue(List.of()), messages);
	}

	private NodeDecision open(Operation.Open open, long connection, NodeState node) {
		SessionRecord found = living(open.session(), node);
		if (found != null && found.connection() > connection) {
			return NodeDecision.of(new Answer.Ok());
		}
		if (open.leaseMillis() <= 0) {
			return NodeDecision.of(new Answer.Failed("refused: ERR"));
		}
		return NodeDecision.of(new Answer.Ok(), new SessionRecord(open.holder(), open.replyChannel(),
				node.incarnation().startedAt(), connection, node.nowMillis() + open.leaseMillis()));
	}

	private NodeDecision renew(Operation.Renew renew, long connection, NodeState node) {
		SessionRecord session = living(renew.session(), node);
		if (session == null) {
			return NodeDecision.of(node.votes() ? new Answer.Gone() : quarantined(node));
		}
		return NodeDecision.of(new Answer.Ok(),
				session.usedOn(connection).until(node.nowMillis() + renew.leaseMillis()));
	}

	private NodeDecision acquire(Operation.Acquire acquire, long connection, NodeState node) {
		if (!node.votes()) {
			return NodeDecision.of(quarantined(node));
		}
		SessionRecord session = living(acquire.session(), node);
		if (!mayAsk(session, connection)) {
			return NodeDecision.of(new Answer.NoSession());
		}
		NameRecord name = recordOf(acquire.name(), node);
		Grant grant = name.grant();
		if (grant != null && grant.isOf(acquire.session(), acquire.lease())) {
			if (grant.token() == acquire.token()) {
				return NodeDecision.of(new Answer.Granted());
			}
		}
		else if (grant != null && (session == null || !session.holder().equals(grant.successor()))) {
			SessionRecord owner = living(grant.session(), node);
			if (owner != null) {
				NameRecord queued = acquire.enqueue() ? enqueue(acquire, name, node) : null;
				Answer taken = taken(name, grant, owner, node);
				return (queued != null)
						? NodeDecision.of(taken, queued,
								List.of(message(owner, new NodeMessage.Wanted(grant.lease(), acquire.name()))))
						: NodeDecision.of(taken);
			}
		}
		long highestToken = highestTokenOf(name, node);
		if (isStale(acquire, highestToken)) {
			return NodeDecision.of(new Answer.Stale(highestToken));
		}
		if (isAhead(acquire, highestToken, node)) {
			return NodeDecision.of(new Answer.Ahead(node.nowMicros()));
		}
		NameRecord rest = acquire.enqueue() ? name.without(acquire.session(), acquire.lease()) : name;
		Grant next = new Grant(acquire.session(), acquire.lease(), acquire.token(), null);
		NameRecord granted = rest.grantedTo(next, lastReserved(acquire), heldUntil(node));
		boolean isRaised = grant != null && grant.isOf(acquire.session(), acquire.lease());
		return NodeDecision.of(new Answer.Granted(), granted, isRaised ? tellOvertaken(granted, node) : List.of());
	}

	private NodeDecision release(Operation.Release release, NodeState node) {
		NameRecord found = recordOf(release.name(), node);
		NameRecord name = found.without(release.session(), release.lease());
		if (mayRelease(release, name.grant())) {
			return grantToNext(name.released(node.nowMillis() + this.fenceRetentionMillis), node);
		}
		return name.equals(found) ? NodeDecision.of(new Answer.Ok())
				: NodeDecision.of(new Answer.Ok(), name, List.of());
	}

	private NodeDecision close(Operation.Close close, NodeState node) {
		SessionRecord session = node.session(close.session());
		return (session != null) ? NodeDecision.of(new Answer.Ok(), session.until(0))
				: NodeDecision.of(new Answer.Ok());
	}

	/**
	 * Restores the grant of a lease that a quorum already holds. Such a lease has no
	 * rival, so the quarantine and the highest token are ignored: a higher token can only
	 * come from an attempt that got too few votes. An owner with the same token is either
	 * this lease in a replaced session, or such a failed attempt.
	 */
	private NodeDecision regrant(Operation.Regrant regrant, long connection, NodeState node) {
		if (!mayAsk(living(regrant.session(), node), connection)) {
			return NodeDecision.of(node.votes() ? new Answer.NoSession() : quarantined(node));
		}
		NameRecord name = recordOf(regrant.name(), node);
		Grant grant = name.grant();
		boolean hasToken = grant != null && grant.token() == regrant.token();
		if (regrant.mode() == Operation.Regrant.Mode.STRICT && !hasToken && name.highestToken() >= regrant.token()) {
			return NodeDecision.of(new Answer.Stale(name.highestToken()));
		}
		if (grant != null && !grant.isOf(regrant.session(), regrant.lease()) && !hasToken) {
			SessionRecord owner = living(grant.session(), node);
			if (owner != null) {
				Answer taken = taken(name, grant, owner, node);
				return (regrant.mode() == Operation.Regrant.Mode.QUEUED)
						? NodeDecision.of(taken, enqueueHolder(regrant, name, node), List.of())
						: NodeDecision.of(taken);
			}
		}
		Grant next = new Grant(regrant.session(), regrant.lease(), regrant.token(), null);
		return NodeDecision.of(new Answer.Granted(),
				name.grantedTo(next, Math.max(name.highestToken(), regrant.highestToken()), heldUntil(node)),
				List.of());
	}

	private NodeDecision queryOwner(Operation.QueryOwner query, NodeState node) {
		NameRecord name = recordOf(query.name(), node);
		Grant grant = name.grant();
		SessionRecord owner = (grant != null) ? living(grant.session(), node) : null;
		if (grant != null && owner != null) {
			return NodeDecision.of(taken(name, grant, owner, node).withSuccessor(grant.successor()));
		}
		return NodeDecision.of(node.votes() ? new Answer.Free(highestTokenOf(name, node)) : quarantined(node));
	}

	private NodeDecision listHeld(Operation.ListHeld list, NodeState node) {
		return NodeDecision.of(new HeldNameListing(this, node).page(list));
	}

	private NodeDecision yieldName(Operation.Yield given, NodeState node) {
		NameRecord name = recordOf(given.name(), node);
		Grant grant = name.grant();
		if (grant == null || !grant.isOf(given.session(), given.lease())) {
			return NodeDecision.of(new Answer.Ok());
		}
		Grant left = new Grant(grant.session(), grant.lease(), grant.token(), given.to());
		return NodeDecision.of(new Answer.Ok(), name.grantedTo(left, name.highestToken(), name.keptUntil()), List.of());
	}

	private NodeDecision saveValue(Operation.SaveValue save, long connection, NodeState node) {
		NameRecord name = recordOf(save.name(), node);
		if (!isAskingOwner(save.session(), save.lease(), connection, name, node)) {
			return NodeDecision.of(new Answer.NotOwner());
		}
		boolean isLatest = save.value().compareTo(name.value(save.key(), node.nowMillis()).saved()) > 0;
		return isLatest
				? NodeDecision.of(new Answer.Ok(),
						name.with(save.key(), save.value(), node.nowMillis() + save.retentionMillis()), List.of())
				: NodeDecision.of(new Answer.Ok());
	}

	private NodeDecision queryValue(String name, String key, NodeState node) {
		NameRecord.Value found = recordOf(name, node).value(key, node.nowMillis());
		return NodeDecision.of(new Answer.Saved(found.saved(), found.keptUntil() - node.nowMillis()));
	}

	private NodeDecision readValue(Operation.ReadValue read, long connection, NodeState node) {
		NameRecord name = recordOf(read.name(), node);
		if (!isAskingOwner(read.session(), read.lease(), connection, name, node)) {
			return NodeDecision.of(new Answer.NotOwner());
		}
		return queryValue(read.name(), read.key(), node);
	}

	private NodeDecision announce(Operation.Announce announce) {
		return NodeDecision.of(new Answer.Ok(), new Message(announce.channel(), announce.text()));
	}

	/**
	 * Returns whether a session is alive and this is its latest connection. After a
	 * reconnect, an acquire from the old connection may arrive after its own release from
	 * the new connection. Nobody would ever release such a grant.
	 */
	boolean mayAsk(@Nullable SessionRecord session, long connection) {
		return session != null && session.connection() <= connection;
	}

	/**
	 * Only the owner may save and read values. Once the next owner has read a value, a
	 * former owner can therefore no longer change it.
	 */
	private boolean isAskingOwner(SessionId session, long lease, long connection, NameRecord name, NodeState node) {
		return mayAsk(living(session, node), connection) && name.grant() != null && name.grant().isOf(session, lease);
	}

	boolean mayRelease(Operation.Release release, @Nullable Grant grant) {
		return grant != null && grant.isOf(release.session(), release.lease());
	}

	boolean isStale(Operation.Acquire acquire, long highestToken) {
		return acquire.token() <= highestToken;
	}

	boolean isStale(Waiter waiter, long highestToken) {
		return waiter.token() <= highestToken;
	}

	long lastReserved(Operation.Acquire acquire) {
		return acquire.token() + acquire.block() - 1;
	}

	@Nullable SessionRecord sessionOf(Waiter waiter, NodeState node) {
		return living(waiter.session(), node);
	}

	boolean listens(SessionRecord session, NodeState node) {
		return node.listens(session.replyChannel());
	}

	/** Adds to a decision that the session has been used on a later connection. */
	private NodeDecision noting(long connection, SessionId id, NodeDecision decision, NodeState node) {
		SessionRecord session = living(id, node);
		return (session != null && session.connection() < connection) ? decision.with(session.usedOn(connection))
				: decision;
	}

	private boolean isAlive(Waiter waiter, NodeState node) {
		return living(waiter.session(), node) != null;
	}

	/**
	 * Returns whether a token is too far ahead of both the clock and the highest token.
	 * The highest token may be far ahead if the clock once was. Comparing with the clock
	 * alone would then refuse every token until the clock had caught up.
	 */
	boolean isAhead(Operation.Acquire acquire, long highestToken, NodeState node) {
		return acquire.token() > Math.max(node.nowMicros(), highestToken) + this.maxSkewMicros;
	}

	private static boolean isNumber(long value) {
		return value >= 0 && value < LIMIT;
	}

	private static Answer.Taken taken(NameRecord name, Grant grant, SessionRecord owner, NodeState node) {
		return new Answer.Taken(owner.expiresAt() - node.nowMillis(), grant.token(), highestTokenOf(name, node),
				owner.holder());
	}

	private static Answer quarantined(NodeState node) {
		return new Answer.Quarantined(node.incarnation().startedAt());
	}

	private static Message message(SessionRecord session, NodeMessage message) {
		return new Message(session.replyChannel(), message.text());
	}

	private static NameRecord recordOf(String name, NodeState node) {
		return node.name(name).at(node.nowMillis());
	}

	/**
	 * Returns the token that a new grant must exceed. The node may have forgotten the
	 * tokens from before it began to vote, so that time is a lower bound.
	 */
	private static long highestTokenOf(NameRecord name, NodeState node) {
		return Math.max(name.highestToken(), node.votes() ? node.incarnation().votesFrom() : 0);
	}

	private static long heldUntil(NodeState node) {
		return node.nowMillis() + HELD_RETENTION_MILLIS;
	}

}
