package io.quorumlock.node;

import org.jspecify.annotations.Nullable;

/**
 * A request to a node. The node runs each operation atomically, runs the operations of a
 * batch in order, and gives one {@link Answer} for each. In the operations,
 * {@code session} is the session to which a grant belongs, and {@code lease} is the
 * number of the lease, which is unique within that session.
 */
public sealed interface Operation permits Operation.QueryStatus, Operation.Heartbeat, Operation.Open, Operation.Renew,
		Operation.Close, Operation.Acquire, Operation.Regrant, Operation.Release, Operation.QueryOwner,
		Operation.ListHeld, Operation.Yield, Operation.SaveValue, Operation.ReadValue, Operation.QueryValue,
		Operation.Announce, Operation.CheckGrant, SyncOperation, Declaration {

	default @Nullable SessionId session() {
		return null;
	}

	default @Nullable String name() {
		return null;
	}

	/**
	 * Tells the node how long leases may last, and asks whether it votes. The answer is
	 * {@link Answer.VotingStatus}, or {@link Answer.Failed} if the node refuses writes.
	 * <p>
	 * A node that may have lost data is quarantined for the longest time that it has been
	 * told, counted from the start of its {@link Incarnation}. It keeps that time for its
	 * next incarnation, and does not vote until it knows such a time. The time falls when
	 * no instance has told it for that long.
	 *
	 * @param guardMillis the longest lease time in use. Zero lets a node vote
	 * immediately, whatever it may have lost, unless it has been told another time
	 * @param heardMillis a longer time that the instance has heard from a node, or zero.
	 * It only prolongs a quarantine, because the node may have forgotten that time too
	 */
	record QueryStatus(long guardMillis, long heardMillis) implements Operation {

		public QueryStatus(long guardMillis) {
			this(guardMillis, 0);
		}

	}

	/**
	 * Does what a status query does, and takes the instance's turn in the roll call, as
	 * {@link MembershipRules} describes. The node also sets its {@linkplain ProtocolFlag
	 * protocol flag} if it may. The answer is {@link Answer.RollCallStatus}. If the
	 * connection does not take part in the roll call, only the status query is run, and
	 * answered.
	 *
	 * @param status its restart guard must be positive, and is how long the entry lasts
	 * @param id the id of the instance's entry, which has only letters and digits
	 * @param givenUp the name of a membership view that the instance has given up, or
	 * zero
	 * @param unflaggedMillis how long the node should stay unflagged, as far as the
	 * instance remembers. The node may have forgotten that
	 */
	record Heartbeat(QueryStatus status, String id, Intent intent, long givenUp, Report report,
			long unflaggedMillis) implements Operation {

		/** Leaves out the id, with which anybody could report for the instance. */
		@Override
		public String toString() {
			return "Heartbeat[status=%s, intent=%s, givenUp=%d, report=%s, unflaggedMillis=%d]".formatted(this.status,
					this.intent, this.givenUp, this.report, this.unflaggedMillis);
		}

	}

	/** Whether the instance that sends a {@link Heartbeat} is shutting down. */
	enum Intent {

		/** The instance goes on running. */
		STAYS,

		/** The instance shuts down, but leaves locks taken, so its entry stays. */
		KEEPS_LOCKS,

		/** The instance shuts down, and holds no lock. */
		LEAVES

	}

	/**
	 * An instance's statement that it counts no vote from before the present incarnation,
	 * and that its view was good when the incarnation began.
	 *
	 * @param enteredAt identifies the instance's first entry in that incarnation
	 */
	record Report(MembershipView view, long enteredAt) {

		/** Takes the place of a missing report. */
		public static final Report NONE = new Report(MembershipView.NONE, 0);

	}

	/**
	 * Opens a session, which lasts for the lease time unless it is renewed. The answer is
	 * {@link Answer.Ok}.
	 *
	 * @param holder the id of the instance, which the node reports to others if a name is
	 * taken
	 * @param replyChannel the channel on which the node sends the instance a
	 * {@link NodeMessage} about its leases. Its name has no colons, and no other instance
	 * knows it
	 */
	record Open(SessionId session, long leaseMillis, String holder, String replyChannel) implements Operation {

		public Open {
			if (replyChannel.indexOf(':') >= 0) {
				throw new IllegalArgumentException("'replyChannel' must not contain a colon");
			}
		}

	}

	/**
	 * Renews a session. The answer is {@link Answer.Ok}, or else
	 * {@link Answer.Quarantined} or {@link Answer.Gone} if the session is not alive.
	 */
	record Renew(SessionId session, long leaseMillis) implements Operation {
	}

	/** Ends a session, and with it all of its grants. The answer is {@link Answer.Ok}. */
	record Close(SessionId session) implements Operation {
	}

	/**
	 * Asks for a grant, with a token above the highest token of the name. The answer is
	 * {@link Answer.Granted}, {@link Answer.Taken}, {@link Answer.Stale},
	 * {@link Answer.NoSession}, {@link Answer.Ahead} or {@link Answer.Quarantined}. The
	 * owner may ask again to raise its token. Asking again with the same token changes
	 * nothing.
	 * <p>
	 * If the name is taken, the lease can wait in its queue. On release, the node grants
	 * the name to the waiting lease that has a live session and the lowest token above
	 * the highest token, and sends its instance {@link NodeMessage.Granted}.
	 * <p>
	 * A lease does not enter the queue if its token is not above the highest token, if
	 * its token is too far ahead of the node's clock, or if the queue is full. If the
	 * lease is already in the queue, its new token replaces the old token. The node
	 * eventually forgets a queue, so a waiting lease has to ask again from time to time.
	 *
	 * @param block how many tokens to reserve, starting with the proposed token. It is at
	 * least 1
	 * @param enqueue whether to wait in the queue if the name is taken
	 */
	record Acquire(SessionId session, long lease, String name, long token, int block,
			boolean enqueue) implements Operation {

		public Acquire {
			if (block < 1) {
				throw new IllegalArgumentException("'block' must be at least 1, but was " + block);
			}
		}

	}

	/**
	 * Restores the grant of a lease that a quorum already holds. The engine sends this
	 * after the node has lost the lease's session, and to keep the record of a long-held
	 * name from expiring. The answer is {@link Answer.Granted}, {@link Answer.Taken} or
	 * {@link Answer.NoSession}. A quarantined node also accepts it, and so learns again
	 * what it may have lost; without a live session, it answers
	 * {@link Answer.Quarantined}.
	 *
	 * @param highestToken the highest token that is reserved for the lease. The node
	 * keeps its own highest token if that is higher
	 * @param mode what else the node does if another lease has or had the name
	 */
	record Regrant(SessionId session, long lease, String name, long token, long highestToken,
			Mode mode) implements Operation {

		public Regrant(SessionId session, long lease, String name, long token, long highestToken) {
			this(session, lease, name, token, highestToken, Mode.PLAIN);
		}

		/** What the node does if another lease has or had the name. */
		public enum Mode {

			/** Nothing else. */
			PLAIN,

			/**
			 * The node answers {@link Answer.Stale} if the other lease had a token that
			 * is at least as high.
			 */
			STRICT,

			/**
			 * If the name is taken, the lease waits ahead of the queue, and gets the name
			 * when its owner releases it. The node sends no message about that.
			 */
			QUEUED

		}

	}

	/**
	 * Repeats the {@link Acquire} of a lease that is held, and gets the same answers. It
	 * changes nothing if the node has the grant. It restores a missing grant, unless
	 * another lease owns the name or has raised its highest token. Unlike a request for a
	 * new lease, it is neither put off nor dropped during an overload.
	 */
	record CheckGrant(SessionId session, long lease, String name, long token, int block) implements Operation {

		/** Returns the operation that the node runs. */
		public Acquire asAcquire() {
			return new Acquire(this.session, this.lease, this.name, this.token, this.block, false);
		}

	}

	/**
	 * Releases a name if the given lease owns it, and grants it to the next lease in the
	 * queue. If the given lease is waiting, it is removed from the queue. The answer is
	 * always {@link Answer.Ok}.
	 */
	record Release(SessionId session, long lease, String name) implements Operation {
	}

	/**
	 * Asks which instance owns a name, without changing anything. The answer is
	 * {@link Answer.Taken} if there is an owner, and otherwise {@link Answer.Quarantined}
	 * or {@link Answer.Free}.
	 */
	record QueryOwner(String name) implements Operation {
	}

	/**
	 * Asks for one page of the names that are held, without changing anything. The answer
	 * is {@link Answer.Held}. A name that changes between two pages may be missing, or
	 * may appear twice.
	 *
	 * @param prefix the prefix of the names to list. Names that begin with a slash are
	 * always listed
	 * @param cursor {@link #BEGINNING}, or the cursor that the previous page returned
	 */
	record ListHeld(String prefix, String cursor) implements Operation {

		/** The cursor of the first page. */
		public static final String BEGINNING = "0";

		boolean includes(String name) {
			return name.startsWith(this.prefix) || name.startsWith("/");
		}

	}

	/**
	 * Allows one other instance to take a name over, while the given lease still keeps
	 * all other instances out. The permission ends with the next grant or with the
	 * release. The operation has no effect if the lease does not own the name. The answer
	 * is always {@link Answer.Ok}.
	 *
	 * @param to the id of the instance that may take the name over
	 */
	record Yield(SessionId session, long lease, String name, String to) implements Operation {
	}

	/**
	 * Saves a value with a name, if the given lease owns the name. The answer is
	 * {@link Answer.Ok} or {@link Answer.NotOwner}. The node ignores a value that is
	 * older than the value that it has.
	 *
	 * @param key distinguishes the value from other values of the same name. It has no
	 * slashes
	 * @param retentionMillis how long the node keeps the value
	 */
	record SaveValue(SessionId session, long lease, String name, String key, SavedValue value,
			long retentionMillis) implements Operation {
	}

	/**
	 * Reads the value that was saved last with a name, if the given lease owns the name.
	 * The answer is {@link Answer.Saved} or {@link Answer.NotOwner}.
	 *
	 * @param key distinguishes the value from other values of the same name
	 */
	record ReadValue(SessionId session, long lease, String name, String key) implements Operation {
	}

	/**
	 * Reads a saved value without owning the name, so the value may change at any moment.
	 * The answer is {@link Answer.Saved}.
	 */
	record QueryValue(String name, String key) implements Operation {
	}

	/**
	 * Publishes a message to all subscribers of a channel. The answer is
	 * {@link Answer.Ok}.
	 */
	record Announce(String channel, String text) implements Operation {
	}

}
