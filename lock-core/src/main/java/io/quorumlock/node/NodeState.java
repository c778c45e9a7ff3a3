package io.quorumlock.node;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The part of a node's stored state that one operation needs: the record of its name, its
 * session, and the sessions that the record mentions. The state must not change while
 * {@link NodeRules} makes its decision.
 */
public interface NodeState {

	/** Returns the node's clock, in microseconds since the epoch. */
	long nowMicros();

	Incarnation incarnation();

	/** Looks up the name that the operation is about. */
	NameRecord name(String name);

	/** Looks up the names that have an owner, page by page. */
	Page names(String cursor);

	/**
	 * Returns the record of a session, which may have expired, or {@code null} if there
	 * is none.
	 */
	@Nullable SessionRecord session(SessionId id);

	/**
	 * Returns whether an instance is listening on a channel. The rules use this to avoid
	 * granting a released name to an instance that has died.
	 */
	boolean listens(String replyChannel);

	/**
	 * Returns the metadata of the present incarnation, or {@code null} if a version that
	 * writes none has used the node. On a store that keeps no metadata, the longest lease
	 * time never falls.
	 */
	default @Nullable NodeMetadata metadata() {
		return null;
	}

	/**
	 * Returns the record of the membership view, which may be of a former incarnation, or
	 * {@code null} if there is none. Only a heartbeat asks for it, and for the entries.
	 */
	default @Nullable MembershipViewRecord view() {
		return null;
	}

	/**
	 * Returns the entry of the instance that has sent the heartbeat, which may no longer
	 * count, or {@code null} if there is none.
	 */
	default @Nullable MembershipEntry entry(String id) {
		return null;
	}

	/**
	 * Counts the entries of the present incarnation. The store first removes those that
	 * have expired, so that no late renewal brings back an entry that was left out.
	 */
	default MemberCount attendance() {
		throw new UnsupportedOperationException();
	}

	/**
	 * Returns whether an instance of version 0.4 has an entry in its own roll call, and
	 * has not left.
	 */
	default boolean hasLegacyEntries() {
		return false;
	}

	/**
	 * Returns whether a living session is not {@linkplain SessionId#isInRollCall() in the
	 * roll call}.
	 */
	default boolean hasSessionsOutsideRollCall() {
		return true;
	}

	/** Returns whether a living session lasts beyond a time of the node's clock. */
	default boolean hasSessionBeyond(long millis) {
		return true;
	}

	default long nowMillis() {
		return nowMicros() / 1000;
	}

	default boolean votes() {
		return incarnation().votes(nowMicros());
	}

	/**
	 * One page of the names that a node knows.
	 *
	 * @param next the cursor of the next page, or {@link Operation.ListHeld#BEGINNING} if
	 * this is the last page
	 */
	record Page(Map<String, NameRecord> records, String next) {
	}

}
