package io.quorumlock.spring.transaction;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.spring.method.call.ForwardingLease;

/**
 * Selects the fencing tokens that a transaction under a lease writes into the fence
 * table:
 * <ul>
 * <li>A plain holder or a leader writes its token, for each key.
 * <li>A reader writes the token of its reader slot.
 * <li>A writer writes its own token and those of all slots.
 * </ul>
 * The leases of another {@code LockManager} have no reader slots. Its writers are fenced
 * like plain holders, and its readers are not fenced.
 */
final class FenceTokenSelector {

	private FenceTokenSelector() {
	}

	/** Returns whether a lease has any token that orders its holders. */
	static boolean canFence(Lease lease) {
		return lease != LeaseScope.unlocked() && lease.permits() == 1
				&& !(isReader(lease) && readerSlots(lease).isEmpty());
	}

	static boolean isReader(Lease lease) {
		return lease.access() == LockAccess.SHARED;
	}

	/** Returns the slot of a reader, all slots of a writer, and otherwise nothing. */
	static List<QuorumLease> readerSlots(Lease lease) {
		return (ForwardingLease.unwrap(lease) instanceof CallerLease caller) ? caller.readerSlots() : List.of();
	}

	/**
	 * Returns the tokens by stored name, in groups that enter together. Only a writer has
	 * a group of several tokens. That group begins with the lock itself, and has the same
	 * order on every instance.
	 * @param names returns the stored names of a lock
	 */
	static List<Map<String, Long>> of(Lease lease, Function<LockName, List<String>> names) {
		List<QuorumLease> readerSlots = readerSlots(lease);
		long own = lease.fencingToken().value();
		if (readerSlots.isEmpty()) {
			return names.apply(lease.lock()).stream().map((name) -> Map.of(name, own)).toList();
		}
		Map<String, Long> tokens = new LinkedHashMap<>();
		if (!isReader(lease)) {
			names.apply(lease.lock()).forEach((name) -> tokens.put(name, own));
		}
		readerSlots.stream()
			.sorted(Comparator.comparing((readerSlot) -> readerSlot.lock().name()))
			.forEach((readerSlot) -> names.apply(readerSlot.lock())
				.forEach((name) -> tokens.put(name, readerSlot.token())));
		return List.of(tokens);
	}

}
