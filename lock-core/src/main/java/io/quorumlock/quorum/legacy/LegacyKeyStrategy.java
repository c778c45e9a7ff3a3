package io.quorumlock.quorum.legacy;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.Acquisition;
import io.quorumlock.quorum.acquire.AcquisitionRegistry;
import io.quorumlock.quorum.acquire.AcquisitionStrategy;
import io.quorumlock.quorum.acquire.QuorumRequest;
import io.quorumlock.quorum.lease.QuorumLease;

/**
 * Acquires a lock together with any one of several <em>legacy keys</em>, as one lease
 * with one token. The starter makes such requests for array keys, because versions up to
 * 0.3 lock each element of the array as a key of its own.
 * <p>
 * The lease excludes a caller that needs all the legacy keys. It blocks another request
 * of this kind only if that request has no other key left.
 *
 * @param keys the legacy keys, of which the first is tried first
 */
public record LegacyKeyStrategy(List<String> keys) implements AcquisitionStrategy {

	/**
	 * Returns the strategy for a request with at least one legacy key.
	 * @throws IllegalArgumentException if a key is not legal, or if the request cannot
	 * take an additional key
	 */
	public static LegacyKeyStrategy of(LeaseRequest request, List<String> keys) {
		LockName lock = request.lock();
		LockName unused = LockName.of(lock.name(), keys);
		if (lock.keys().size() != 1 || request.access() != LockAccess.PLAIN) {
			throw new IllegalArgumentException("Lock '" + lock
					+ "' must have exactly one key and the access PLAIN to be acquired with an additional key");
		}
		return new LegacyKeyStrategy(List.copyOf(keys));
	}

	@Override
	public Acquisition create(QuorumRequest request, AcquisitionRegistry registry, Duration storeTimeout,
			Consumer<QuorumLease> granted, Consumer<AcquireResult> refused) {
		return new LegacyKeyAcquisition(new LegacyKeyChoice(request.lock(), this.keys), request, registry, storeTimeout,
				granted, refused);
	}

	@Override
	public boolean accepts(LockName granted) {
		return !Collections.disjoint(this.keys, granted.keys());
	}

}
