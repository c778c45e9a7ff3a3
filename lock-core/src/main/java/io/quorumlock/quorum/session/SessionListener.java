package io.quorumlock.quorum.session;

/** Receives the events of the sessions of one lease time, on the engine thread. */
public interface SessionListener {

	/**
	 * Called before a session is opened, which each call for a lock tries while the node
	 * has failed. Operations that the listener sends go ahead of that request.
	 */
	void opening(int node);

	/**
	 * Called before a session is renewed. Operations that the listener sends go ahead of
	 * that request.
	 */
	void renewing(int node);

	/** Called when a node has confirmed a new session. */
	void opened(int node);

	/**
	 * Called when a renewal has moved the deadline of a session.
	 * @param marginNanos how much time was left until the previous deadline
	 */
	void renewed(int node, long marginNanos);

	/** Called when a node has confirmed the close of an abandoned session. */
	void closed(int node);

	/** Called when a renewal was not confirmed. The renewal will be repeated. */
	void notRenewed(int node);

	/** Called when a node no longer knows a session. {@link #ended(int)} follows. */
	void forgotten(int node);

	/**
	 * Called when a node has lost a session with its data. The node grants nothing new
	 * for as long as any lease may last. Votes under the lost session therefore count
	 * until the deadline of the {@linkplain Sessions#former former session}, but no
	 * longer.
	 * @param again whether the node had already lost an earlier session that is still
	 * valid, and which remains the former session
	 */
	void restarted(int node, boolean again);

	/** Returns whether a lease has a vote under the former session on a node. */
	boolean hasFormerVote(int node);

	/** Called when a session has ended unexpectedly. Its votes no longer count. */
	void ended(int node);

}
