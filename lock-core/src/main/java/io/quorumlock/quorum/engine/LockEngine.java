package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.AcquisitionStrategy;
import io.quorumlock.quorum.queue.QueuedCaller;
import io.quorumlock.quorum.readwrite.ReadWriteLocks;
import io.quorumlock.quorum.rollcall.RollCall;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;

/**
 * The entrance to the locking protocol, which it offers through callbacks that never
 * block. {@link QuorumLockManager} builds the blocking and asynchronous API on
 * {@link #acquire acquire} and {@link #close close}. Leader election and jobs reach it
 * through the {@link #coordination()}, and all queries are in the {@link #monitor()}.
 * <p>
 * An {@link EngineAssembly} creates the engine. The protocol runs on the engine thread,
 * which the {@link Timers} provide. Any thread may call a method of this class.
 */
public final class LockEngine {

	final EngineAssembly parts;

	private final Coordination coordination;

	private final StorePresence store = new StorePresence();

	private volatile ActionContext actionContext = ActionContext.NONE;

	LockEngine(EngineAssembly parts) {
		this.parts = parts;
		this.coordination = new EngineCoordination(this, parts);
	}

	/**
	 * Acquires a lock, after the earlier callers of this engine that wait for it.
	 * @param result called once with the outcome, unless the acquisition is cancelled. It
	 * may be called on any thread and must not block
	 * @return a task that cancels the acquisition from any thread. The task does not
	 * release a lease that has already been handed out
	 */
	public Runnable acquire(LeaseRequest request, Duration wait, Consumer<AcquireResult> result) {
		return acquire(request, AcquisitionStrategy.EXACT, wait, result);
	}

	/**
	 * Acquires a lock with a strategy of the caller.
	 * @see #acquire(LeaseRequest, Duration, Consumer)
	 */
	public Runnable acquire(LeaseRequest request, AcquisitionStrategy strategy, Duration wait,
			Consumer<AcquireResult> result) {
		this.store.require();
		Duration leaseTime = settings().leaseTime(request);
		this.parts.readWrite.kinds().require(request);
		QueuedCaller caller = new QueuedCaller(request, strategy, leaseTime, RequestValidator.requireWait(wait), result,
				ticker(), this.parts.events);
		if (timers().breakdown().hasOccurred()) {
			timers().breakdown().wake();
			caller.refuse(new AcquireResult.Closed());
			return () -> {
			};
		}
		return (request.access() == LockAccess.PLAIN) ? this.parts.queues.enter(caller)
				: this.parts.readWrite.enter(caller);
	}

	/**
	 * Refuses further requests, ends all waits, and releases the leases that are not in
	 * use. The engine keeps renewing held leases until their holders release them. Leases
	 * that are still held after the timeout are left to expire.
	 * @return a stage that completes when the nodes have confirmed the releases or timed
	 * out
	 */
	public CompletionStage<Void> close(Duration timeout) {
		Thread caller = Thread.currentThread();
		this.parts.thread.run(() -> end(timeout, caller), this.parts.shutdown::abandon);
		return this.parts.shutdown.done();
	}

	private void end(Duration timeout, Thread caller) {
		this.parts.channels.close();
		this.parts.sync.close();
		this.parts.queues.close();
		this.parts.readWrite.close();
		this.parts.acquisitions.close();
		this.parts.shutdown.begin(timeout, caller);
	}

	/** Returns what leader election and jobs need. The console uses its channels too. */
	public Coordination coordination() {
		return this.coordination;
	}

	/** Returns the monitor, which answers all queries about locks and nodes. */
	public LockMonitor monitor() {
		return this.parts.monitor;
	}

	/** Returns the locks that are being acquired. Only the engine thread may call it. */
	public List<LockName> wanted() {
		return this.parts.acquisitions.wanted();
	}

	/** Returns the read-write locks of this engine. */
	public ReadWriteLocks readWrite() {
		return this.parts.readWrite;
	}

	/** Returns this instance's part in the roll call. */
	public RollCall rollCall() {
		return this.parts.rollCall;
	}

	/** Returns whether the application has a store at all. */
	public StorePresence store() {
		return this.store;
	}

	/** Returns the settings of this engine. */
	public QuorumSettings settings() {
		return this.parts.settings;
	}

	/** Returns the timers of the engine thread. */
	public Timers timers() {
		return this.parts.thread.timers();
	}

	/** Returns the clocks of this engine. */
	public Ticker ticker() {
		return this.parts.thread.ticker();
	}

	/** Returns what a framework knows about the callers of locks and roles. */
	public ActionContext actionContext() {
		return this.actionContext;
	}

	/** Connects the callers of locks and roles to a framework. */
	public void setActionContext(ActionContext context) {
		this.actionContext = context;
	}

}
