package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.status.NodeSyncStatus;
import io.quorumlock.time.EngineBreakdown;
import org.jspecify.annotations.Nullable;

/**
 * What the library needs of a lock manager beyond the methods of {@link LockManager}.
 * {@code QuorumLockManager.internalsOf} returns an implementation for any lock manager,
 * so callers need not know whether it is the library's or the application's. This
 * interface is internal.
 * <p>
 * The application configures its own lock manager, so {@link #executeIn},
 * {@link #confirmReleases} and {@link #onClose} have no effect on such a manager.
 */
public interface LockManagerInternals {

	/**
	 * Acquires a lease that the library releases itself. Call this method within a
	 * {@code LibraryRequest}, so that nobody is warned of unprotected transactions.
	 * @param request what to lock; it must have a single key if there are legacy keys
	 * @param legacyKeys the keys that earlier versions lock instead, usually none. The
	 * lease includes one of them. A lock manager of the application cannot choose, and is
	 * asked for the first.
	 * @throws InterruptedException if the thread is interrupted; no lock is held then
	 */
	Lease acquire(LeaseRequest request, List<String> legacyKeys) throws InterruptedException;

	/** Acquires a lease as {@link #acquire} does, but without blocking. */
	CompletionStage<Lease> acquireAsync(LeaseRequest request, List<String> legacyKeys);

	/**
	 * Wraps a lease of the lock manager so that nested invocations can share it. The
	 * outermost invocation must leave the shared lease.
	 */
	SharedLease share(Lease lease);

	/**
	 * Declares that another thread will release a lease, so that no warning is logged if
	 * the acquiring thread ends first.
	 */
	void detach(Lease lease);

	/**
	 * Returns the max-hold that applies to a request, or {@code null} if none is known.
	 */
	@Nullable Duration maxHold(LeaseRequest request);

	/** Returns whether the lock manager is known to have no store. */
	boolean hasNoStore();

	/**
	 * Returns the {@link LockMonitor#syncStatus()}, which is empty if it is not known.
	 */
	Map<String, NodeSyncStatus> syncStatus();

	/**
	 * Returns the record of whether an error has stopped the engine of the lock manager.
	 */
	EngineBreakdown breakdown();

	/** Returns the {@link LockMonitor#serverConflict()}, if one is known. */
	@Nullable String serverConflict();

	/**
	 * Connects the locks and roles that code takes to a framework.
	 * @param context supplies the context at once, but only if the lock manager uses it
	 */
	void executeIn(Supplier<? extends ActionContext> context);

	/**
	 * Makes locked calls wait until the store has confirmed the release. By default they
	 * end earlier, so another instance that does not wait may find the lock taken for a
	 * moment afterwards.
	 */
	void confirmReleases();

	/**
	 * Sets a task that the lock manager runs after it has closed, such as one that closes
	 * the connections to the nodes.
	 */
	void onClose(Runnable task);

}
