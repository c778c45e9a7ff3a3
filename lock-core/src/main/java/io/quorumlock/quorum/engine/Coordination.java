package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.quorumlock.Checkpoint;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.quorum.command.CommandRouter;
import io.quorumlock.quorum.command.MessageChannels;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Entropy;

/**
 * What leader election and jobs need of an engine: leases for the library itself, a look
 * at the locks of other instances, and messages to those instances. No method blocks, and
 * any thread may call each of them.
 */
public interface Coordination {

	/** Returns the settings of the engine. */
	QuorumSettings settings();

	/** Returns the engine thread, with the clocks and the executor for callbacks. */
	EngineThread thread();

	/** Returns the source of ids and jitter. */
	Entropy entropy();

	/** Returns what a framework knows about the callers of locks and roles. */
	ActionContext actionContext();

	/** Throws an exception if the application has no store. */
	void requireStore();

	/**
	 * Acquires a lease without waiting in the queue of this instance's callers.
	 * @param result called once with the outcome, on the engine thread
	 */
	void acquire(LeaseRequest request, Duration wait, Consumer<AcquireResult> result);

	/**
	 * Acquires the lease of a role, as {@link #acquire} does. A newcomer in the roll call
	 * does not get it. The lease gets a token above a known token, because the nodes may
	 * have lost their highest tokens.
	 * @param above the highest token that was seen for the role, or 0 if none was seen
	 * @return a task that cancels the acquisition from any thread, after which no outcome
	 * is reported. The task does not release a lease that has already been handed out
	 */
	Runnable acquireRole(LeaseRequest request, Duration wait, long above, Consumer<AcquireResult> result);

	/** Returns whether the roll call knows this instance. If not, it is a newcomer. */
	boolean isKnownInRollCall();

	/** Returns whether the roll call would shorten a lease with this lease time. */
	boolean isShortenedByRollCall(Duration leaseTime);

	/** See {@link LockMonitor#queryAgreedOwner}. */
	void queryAgreedOwner(LockName lock, Consumer<OwnerReport> result);

	/** See {@link LockMonitor#queryValue}. */
	CompletableFuture<Optional<Checkpoint.Saved>> queryValue(LockName lock, String key);

	/** Returns the channels for messages to all instances. */
	MessageChannels channels();

	/** Returns the way of commands to and from single instances. */
	CommandRouter commands();

}
