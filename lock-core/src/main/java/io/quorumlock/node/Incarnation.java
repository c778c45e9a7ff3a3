package io.quorumlock.node;

import java.util.concurrent.TimeUnit;

import io.quorumlock.QuarantineCause;

/**
 * The period since a node last may have lost data. A new incarnation begins when the node
 * is first used, and whenever its {@link IncarnationMarker} shows that it was restarted,
 * emptied or restored, or that its clock was set back.
 * <p>
 * A node that has lost a grant would give the same lock to a second holder. Each
 * incarnation therefore passes through up to three states:
 * <ol>
 * <li>The node does not know how long leases last, so it does not vote at all.</li>
 * <li>An instance has {@linkplain #told told} it the longest lease time, or the previous
 * incarnation has left that time behind. The node is quarantined until that time has
 * passed since {@code startedAt}. By then, every forgotten lease has expired. A roll call
 * may end the quarantine sooner.</li>
 * <li>The node votes. A longer lease time that it learns now applies to the next
 * incarnation. In this one, it may {@linkplain #quarantineEndFor delay} the instances
 * that have told it, but no others.</li>
 * </ol>
 * <p>
 * The node may also have forgotten its highest tokens. Tokens are clock readings in
 * microseconds, so {@code votesFrom} doubles as the <em>token floor</em>: every new token
 * must be above it. If a clock was ahead and has been set back, the floor stays in the
 * future to keep tokens rising, while {@link #quarantineEnd()} still ends the quarantine
 * after one lease time.
 * <p>
 * This record is an immutable value. The store saves it together with the grants.
 *
 * @param startedAt when the incarnation began, in microseconds of the node's clock. It
 * also identifies the incarnation
 * @param votesFrom the time from which the node votes, and the token floor, in
 * microseconds of the node's clock
 * @param longestLeaseMillis the longest lease time that the node has been told, or zero
 * if it has been told none
 * @param cause why the node may have lost data
 * @param protocolFlag whether only instances of the roll call may use the node, and
 * whether they have ended its quarantine early
 */
public record Incarnation(long startedAt, long votesFrom, long longestLeaseMillis, QuarantineCause cause,
		ProtocolFlag protocolFlag) {

	/** The channel on which a node announces a new incarnation. */
	public static final String CHANNEL = "births";

	/** The message that announces a new incarnation, or a change of its protocol flag. */
	public static final String BORN = "born";

	/**
	 * The message on the same channel that says that a session has expired. If the node's
	 * clock has jumped, the session's instance would not otherwise expect that.
	 */
	public static final String SESSION_EXPIRED = "expired";

	/**
	 * The value of {@link #votesFrom()} until the node knows a lease time: far in the
	 * future.
	 */
	private static final long NOT_KNOWN = NodeRules.LIMIT - 1;

	/** Creates an incarnation that is not flagged. */
	public Incarnation(long startedAt, long votesFrom, long longestLeaseMillis, QuarantineCause cause) {
		this(startedAt, votesFrom, longestLeaseMillis, cause, ProtocolFlag.NONE);
	}

	/**
	 * Creates the first incarnation of a node, which does not vote until it is told how
	 * long leases last.
	 * @param startedAt the time since which the node cannot have lost data, in
	 * microseconds of its clock
	 */
	public static Incarnation first(long startedAt) {
		return new Incarnation(startedAt, NOT_KNOWN, 0, QuarantineCause.NEW);
	}

	public boolean votes(long nowMicros) {
		return quarantineEnd() <= nowMicros;
	}

	/**
	 * Returns when the quarantine ends, which is at the latest when the longest lease has
	 * expired. {@link #votesFrom()} can be later than that, if a clock that was ahead has
	 * raised the token floor, or if a roll call has ended the quarantine early.
	 * @return the time in microseconds of the node's clock
	 */
	public long quarantineEnd() {
		if (this.protocolFlag.hasEndedEarly()) {
			return this.startedAt;
		}
		return (this.longestLeaseMillis > 0)
				? Math.min(this.votesFrom, this.startedAt + TimeUnit.MILLISECONDS.toMicros(this.longestLeaseMillis))
				: this.votesFrom;
	}

	/**
	 * Returns when the quarantine ends for an instance with the given restart guard. A
	 * node that has lost its longest lease time takes it from whoever connects first. An
	 * instance with a longer guard then waits by itself, while the others keep working.
	 * <p>
	 * Nobody waits longer than the node if a roll call has ended the quarantine early, if
	 * the node has kept its lease time through a restart, or if it has voted from the
	 * start.
	 * @return the time in microseconds of the node's clock
	 */
	public long quarantineEndFor(long guardMillis) {
		boolean hasKeptLeaseTime = this.cause == QuarantineCause.RESTARTED || this.cause == QuarantineCause.CLOCK_SET;
		if (hasKeptLeaseTime || this.protocolFlag.hasEndedEarly() || this.votesFrom <= this.startedAt) {
			return quarantineEnd();
		}
		return Math.max(quarantineEnd(), this.startedAt + TimeUnit.MILLISECONDS.toMicros(guardMillis));
	}

	/**
	 * Returns this incarnation with the token floor of the former incarnation, if that
	 * floor is higher because a clock was ahead.
	 */
	public Incarnation above(Incarnation former) {
		boolean keepsFloor = this.longestLeaseMillis > 0 && former.votesFrom < NOT_KNOWN;
		return keepsFloor ? new Incarnation(this.startedAt, Math.max(this.votesFrom, former.votesFrom),
				this.longestLeaseMillis, this.cause, this.protocolFlag) : this;
	}

	Incarnation with(ProtocolFlag next) {
		return new Incarnation(this.startedAt, this.votesFrom, this.longestLeaseMillis, this.cause, next);
	}

	Incarnation withLongestLease(long millis) {
		return new Incarnation(this.startedAt, this.votesFrom, millis, this.cause, this.protocolFlag);
	}

	/**
	 * Returns this incarnation after an instance has told the node a lease time.
	 * @param leaseMillis the longest lease time in use. Zero ends the quarantine
	 * immediately, unless the node has been told another time
	 */
	public Incarnation told(long leaseMillis, long nowMicros) {
		if (leaseMillis <= this.longestLeaseMillis && this.longestLeaseMillis > 0) {
			return this;
		}
		long leaseEnd = (leaseMillis > 0) ? this.startedAt + TimeUnit.MILLISECONDS.toMicros(leaseMillis) : 0;
		long votesFrom = votes(nowMicros) ? this.votesFrom : leaseEnd;
		return new Incarnation(this.startedAt, votesFrom, leaseMillis, this.cause, this.protocolFlag).above(this);
	}

}
