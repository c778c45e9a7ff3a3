package io.quorumlock.node;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The stored state of a node that matters for one operation: the record of its name, its
 * session, and the sessions that the record mentions. Nothing of it changes while
 * {@link NodeRules} decide.
 */
public interface NodeState {

	/** The node's clock, since the epoch. */
	long nowMicros();

	Incarnation incarnation();

	/** Looks up the name that the operation is about. */
	NameRecord name(String name);

	/** Looks up the names that have an owner, page by page. */
	Page names(String cursor);

	/** The record of a session if there is one; it may have expired. */
	@Nullable SessionRecord session(SessionId id);

	/**
	 * Whether an instance listens on a channel. A released name does not go to an
	 * instance that has died.
	 */
	boolean listens(String replyChannel);

	default long nowMillis() {
		return nowMicros() / 1000;
	}

	default boolean votes() {
		return incarnation().votes(nowMicros());
	}

	/**
	 * Some of the names that a node knows.
	 *
	 * @param next the cursor of the next page, {@link Operation.ListHeld#BEGINNING} if
	 * this is the last one
	 */
	record Page(Map<String, NameRecord> records, String next) {
	}

}
