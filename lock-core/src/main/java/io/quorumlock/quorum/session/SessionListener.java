package io.quorumlock.quorum.session;

/** Listens to the sessions, on the engine's thread. */
public interface SessionListener {

	/** A session is about to be opened or renewed; operations sent now go first. */
	void renewing(int node);

	void opened(int node);

	/** The deadline of a session has moved. */
	void renewed(int node, long marginNanos);

	/** A renewal was not confirmed; it is repeated. */
	void notRenewed(int node);

	/** A node no longer knows a session. {@link #ended(int)} follows. */
	void forgotten(int node);

	/**
	 * A node was restarted or emptied, and no longer knows the session. As it grants
	 * nothing new for as long as any lease may last, votes given under the session count
	 * until its {@linkplain Sessions#former deadline}, but no longer.
	 */
	void restarted(int node, boolean again);

	/** A session has ended although it was in use: votes under it no longer count. */
	void ended(int node);

}
