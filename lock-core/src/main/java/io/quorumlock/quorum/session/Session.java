package io.quorumlock.quorum.session;

import java.util.LinkedHashSet;
import java.util.Set;

import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.time.Moment;
import org.jspecify.annotations.Nullable;

/**
 * One session of this instance on one node. Every grant under the session lasts as long
 * as the session does. An ended session is never used again. Only the engine thread uses
 * this class.
 */
public final class Session {

	private final SessionId id;

	/** The releases that have failed and must be sent again. */
	private final Set<Operation.Release> owed = new LinkedHashSet<>();

	private @Nullable Moment deadline;

	private boolean ended;

	private boolean isShortened;

	/** The latest epoch of the roll call in which the node surely had this session. */
	private long epoch = -1;

	Session(SessionId id) {
		this.id = id;
	}

	public SessionId id() {
		return this.id;
	}

	/**
	 * Returns until when the node surely keeps the grants of this session.
	 * @return the deadline, or {@code null} until the node has confirmed the session
	 */
	public @Nullable Moment deadline() {
		return this.deadline;
	}

	/** Returns whether the node has answered the opening of this session. */
	public boolean isConfirmed() {
		return this.deadline != null;
	}

	/**
	 * Returns whether this session has ended, so that it is no longer the current session
	 * on its node.
	 */
	public boolean isEnded() {
		return this.ended;
	}

	/** Returns whether the deadline is that of a newcomer in the roll call. */
	public boolean isShortened() {
		return this.isShortened;
	}

	void setShortened(boolean isShortened) {
		this.isShortened = isShortened;
	}

	void confirmUntil(Moment moment) {
		this.deadline = moment;
	}

	long epoch() {
		return this.epoch;
	}

	void confirmIn(long askedIn) {
		this.epoch = Math.max(this.epoch, askedIn);
	}

	void end() {
		this.ended = true;
		this.owed.clear();
	}

	Set<Operation.Release> owed() {
		return this.owed;
	}

}
