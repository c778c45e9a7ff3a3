package io.quorumlock.shedlock;

import java.util.Optional;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.internal.EngineLease;
import io.quorumlock.internal.LibraryRequest;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

/**
 * A ShedLock {@link ExtensibleLockProvider} whose locks are leases of a
 * {@link LockManager}. A lease is renewed while its instance is alive, but for no longer
 * than {@code lockAtMostFor}. If the instance dies, the lock is free after the lease
 * time, even if {@code lockAtMostFor} or {@code lockAtLeastFor} has not passed.
 * Thread-safe.
 */
public final class QuorumLockProvider implements ExtensibleLockProvider {

	/**
	 * The lock name that all of ShedLock's locks share. ShedLock's own name for a lock
	 * becomes the key.
	 */
	private static final String NAME = "shedlock";

	private final LeaseAttempt attempt;

	/**
	 * Creates a lock provider.
	 * @param manager grants the leases
	 */
	public QuorumLockProvider(LockManager manager) {
		this(manager::tryAcquire);
	}

	QuorumLockProvider(LeaseAttempt attempt) {
		this.attempt = attempt;
	}

	static LockName lockName(String name) {
		return LockName.of(NAME, name);
	}

	/**
	 * Tries once to take a lock. This method does not wait for a lock that is taken, but
	 * blocks until the store has answered.
	 * @param configuration the name of the lock and how long to hold it
	 * @return the lock, or an empty result if somebody else holds it
	 * @throws QuorumUnavailableException if the store has not answered
	 * @throws LockException if the thread is interrupted, in which case the lock is not
	 * held
	 * @throws IllegalArgumentException if the name is blank or longer than
	 * {@value LockName#MAX_KEY_LENGTH} characters, or if {@code lockAtMostFor} is longer
	 * than 365 days
	 */
	@Override
	public Optional<SimpleLock> lock(LockConfiguration configuration) {
		HoldBounds bounds = HoldBounds.of(configuration);
		LeaseRequest request = new LeaseRequest(lockName(configuration.getName()), null, null, bounds.max(),
				bounds.min(), null);
		try {
			Lease lease = LibraryRequest.run(() -> this.attempt.acquire(request)).orElse(null);
			return (lease != null) ? wrap(configuration, lease) : Optional.empty();
		}
		catch (InterruptedException ex) {
			throw interrupted(configuration.getName(), ex);
		}
	}

	private static Optional<SimpleLock> wrap(LockConfiguration configuration, Lease lease) {
		try {
			return Optional.of(new LeasedSimpleLock(configuration, lease));
		}
		catch (Error ex) {
			EngineLease.discard(lease);
			throw ex;
		}
	}

	static LockException interrupted(String name, InterruptedException cause) {
		Thread.currentThread().interrupt();
		return new LockException("Interrupted while acquiring lock '" + name + "'; it is not held. That is normal if "
				+ "the application is shutting down or the task was cancelled", cause);
	}

	/** Attempts to acquire a lease, as {@link LockManager#tryAcquire} does. */
	@FunctionalInterface
	interface LeaseAttempt {

		Optional<Lease> acquire(LeaseRequest request) throws InterruptedException;

	}

}
