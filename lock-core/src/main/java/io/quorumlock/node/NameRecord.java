package io.quorumlock.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * What a node stores for one lock name. In a database, this is one row.
 *
 * @param highestToken the highest token that was granted or reserved
 * @param grant the lease that owns the name, or {@code null} if there is none. The grant
 * counts only while its session is alive
 * @param keptUntil when the node forgets the highest token and the grant, in milliseconds
 * of its clock
 * @param queue the leases that wait for the name, in the order in which they get it
 * @param queueKeptUntil when the node forgets the queue, in milliseconds of its clock
 * @param savedValues the values that holders have saved, by key
 */
public record NameRecord(long highestToken, @Nullable Grant grant, long keptUntil, List<Waiter> queue,
		long queueKeptUntil, Map<String, Value> savedValues) {

	static final int MAX_QUEUE_LENGTH = 32;

	/** The record of a name that the node does not know. */
	public static final NameRecord UNKNOWN = new NameRecord(0, null, 0, List.of(), 0, Map.of());

	/**
	 * Returns this record without the grant, the highest token and the queue, as far as
	 * their retention has passed.
	 */
	NameRecord at(long nowMillis) {
		NameRecord rest = (this.keptUntil > nowMillis) ? this
				: new NameRecord(0, null, 0, this.queue, this.queueKeptUntil, this.savedValues);
		return (this.queueKeptUntil > nowMillis || this.queue.isEmpty()) ? rest : rest.withQueue(List.of());
	}

	NameRecord grantedTo(Grant next, long newHighestToken, long until) {
		return new NameRecord(newHighestToken, next, until, this.queue, this.queueKeptUntil, this.savedValues);
	}

	/**
	 * Returns this record without its grant.
	 * @param until when the node forgets the highest token, in milliseconds of its clock
	 */
	public NameRecord released(long until) {
		return new NameRecord(this.highestToken, null, until, this.queue, this.queueKeptUntil, this.savedValues);
	}

	NameRecord withQueue(List<Waiter> waiters) {
		return new NameRecord(this.highestToken, this.grant, this.keptUntil, waiters, this.queueKeptUntil,
				this.savedValues);
	}

	/** Adds a waiter. If the queue is full, its last waiter has to ask again. */
	NameRecord with(Waiter waiter, long until) {
		List<Waiter> waiters = new ArrayList<>(this.queue);
		waiters.add(waiter);
		waiters.sort(Waiter.ORDER);
		return new NameRecord(this.highestToken, this.grant, this.keptUntil,
				waiters.stream().limit(MAX_QUEUE_LENGTH).toList(), until, this.savedValues);
	}

	NameRecord without(SessionId session, long lease) {
		for (Waiter waiter : this.queue) {
			if (waiter.lease == lease && waiter.session.equals(session)) {
				return withQueue(this.queue.stream().filter((other) -> !other.equals(waiter)).toList());
			}
		}
		return this;
	}

	NameRecord with(String key, SavedValue value, long until) {
		Map<String, Value> all = new HashMap<>(this.savedValues);
		all.put(key, new Value(value, until));
		return new NameRecord(this.highestToken, this.grant, this.keptUntil, this.queue, this.queueKeptUntil,
				Map.copyOf(all));
	}

	/**
	 * Returns the value that was saved last with a key, or an empty entry if there is
	 * none or its retention has passed.
	 */
	Value value(String key, long nowMillis) {
		Value found = this.savedValues.get(key);
		return (found != null && found.keptUntil() > nowMillis) ? found : new Value(SavedValue.NONE, nowMillis);
	}

	/**
	 * A saved value.
	 *
	 * @param keptUntil when the node forgets the value, in milliseconds of its clock
	 */
	public record Value(SavedValue saved, long keptUntil) {
	}

	/**
	 * The lease that owns a name. A lease is identified by its session and its number
	 * within that session.
	 *
	 * @param successor the id of the instance that may take the name over, or
	 * {@code null} if none may
	 */
	public record Grant(SessionId session, long lease, long token, @Nullable String successor) {

		public boolean isOf(SessionId otherSession, long otherLease) {
			return this.lease == otherLease && this.session.equals(otherSession);
		}

	}

	/**
	 * A lease that waits for a name.
	 *
	 * @param token the token that the lease proposes
	 * @param highestToken the end of the block of tokens that the lease wants to reserve
	 */
	public record Waiter(SessionId session, long lease, long token, long highestToken) {

		/**
		 * Takes the place of the token in the entry of a holder. It sorts ahead of all
		 * others, and earlier versions drop it as too low.
		 */
		private static final long HOLDER = 1;

		private static final Comparator<Waiter> ORDER = Comparator.comparingLong(Waiter::token)
			.thenComparing((waiter) -> waiter.session.reveal() + " " + waiter.lease);

		/**
		 * Creates the entry of a lease that a quorum already holds. Its token takes the
		 * place of the highest token.
		 */
		static Waiter holder(SessionId session, long lease, long token) {
			return new Waiter(session, lease, HOLDER, token);
		}

		boolean isHolder() {
			return this.token == HOLDER;
		}

	}

}
