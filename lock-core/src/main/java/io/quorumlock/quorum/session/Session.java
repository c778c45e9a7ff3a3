package io.quorumlock.quorum.session;

import java.util.LinkedHashSet;
import java.util.Set;

import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.time.Moment;
import org.jspecify.annotations.Nullable;

/**
 * One session of this instance on one node. All grants under it live as long as it does,
 * and once it has ended it is never used again. Used on the engine's thread only.
 */
public final class Session {

	private final SessionId id;

	/** The releases that have failed, and have yet to be sent again. */
	private final Set<Operation.Release> owed = new LinkedHashSet<>();

	private @Nullable Moment deadline;

	private boolean ended;

	Session(SessionId id) {
		this.id = id;
	}

	public SessionId id() {
		return this.id;
	}

	/**
	 * Until when the node surely keeps what it granted under this session.
	 * @return the moment, {@code null} before the node confirmed the session
	 */
	public @Nullable Moment deadline() {
		return this.deadline;
	}

	/**
	 * Whether this is no longer the current session on its node: votes given under it no
	 * longer count.
	 */
	public boolean isEnded() {
		return this.ended;
	}

	void confirmUntil(Moment moment) {
		this.deadline = moment;
	}

	void end() {
		this.ended = true;
		this.owed.clear();
	}

	Set<Operation.Release> owed() {
		return this.owed;
	}

}
