package io.quorumlock.quorum.order;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

import io.quorumlock.LockName;
import io.quorumlock.LockOrderPolicy;
import io.quorumlock.LockPolicyException;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.quorum.lease.CallerLease;
import org.slf4j.Logger;

/**
 * Learns in which order the calls of one lock manager take locks, and reports a call that
 * takes them in the opposite order, whether or not it deadlocks this time.
 * <p>
 * Different names are compared without their keys, as Linux's lockdep compares classes of
 * locks. A new pair that closes a ring in the {@link LockOrderGraph} is an inversion. Two
 * keys of one name are an inversion only if {@link RecentKeyPairs} has the same two keys
 * in the opposite order. Demanding a fixed order would blame code that sorts ids as
 * numbers.
 * <p>
 * This class is thread-safe.
 */
public final class LockOrder {

	/** Keeps one request with many keys from displacing all recent pairs. */
	private static final int MAX_KEY_PAIRS_OF_REQUEST = 100;

	private static final Logger logger = Loggers.get(LockOrder.class);

	private final LockOrderPolicy policy;

	private final CallerLockTracker callers;

	private final LockOrderGraph names = new LockOrderGraph();

	private final RecentKeyPairs keys = new RecentKeyPairs();

	/**
	 * Warns once for each pair of names. A name that is paired with itself stands for all
	 * its keys, because each new pair of keys would repeat the warning.
	 */
	private final WarnOnce warnOnce = new WarnOnce(logger);

	/**
	 * Creates a check that knows no order yet.
	 * @param kept supplies the leases that the calling thread's transaction keeps
	 */
	public LockOrder(LockOrderPolicy policy, Supplier<List<SharedLease>> kept) {
		this.policy = policy;
		this.callers = new CallerLockTracker(kept);
	}

	/**
	 * Checks a request of the calling thread.
	 * @param waits whether the request has a wait time, without which it cannot deadlock
	 * @return the locks that the caller holds
	 * @throws LockPolicyException if the policy refuses the order
	 */
	public List<LockName> check(LockName wanted, boolean waits) {
		List<LockName> held = this.callers.held();
		if (!held.isEmpty() && waits && this.policy != LockOrderPolicy.IGNORE && CallerLockTracker.counts(wanted)) {
			check(held, wanted);
		}
		return held;
	}

	/** Notes that the calling thread has waited for a lease, and now holds it. */
	public void acquired(CallerLease lease) {
		this.callers.add(lease);
	}

	private void check(List<LockName> held, LockName wanted) {
		LockName name = withKeys(wanted, List.of());
		Set<LockPair> namePairs = new LinkedHashSet<>();
		List<LockPair> keyPairs = new ArrayList<>();
		for (int i = held.size() - 1; i >= 0; i--) {
			LockName each = held.get(i);
			LockPair pair = new LockPair(withKeys(each, List.of()), name);
			boolean hasSameName = pair.first().equals(name);
			if (hasSameName && (each.equals(wanted) || !Collections.disjoint(each.keys(), wanted.keys()))) {
				// A request for what the call already holds says nothing about an order
				return;
			}
			if (hasSameName && !this.warnOnce.hasWarned(pair)) {
				addKeyPairs(each, wanted, keyPairs);
			}
			else if (!hasSameName && this.names.isNews(pair) && !this.warnOnce.hasWarned(pair)) {
				namePairs.add(pair);
			}
		}
		if (!namePairs.isEmpty() || !keyPairs.isEmpty()) {
			learn(namePairs, keyPairs, CodePlace.here()).forEach(this::report);
		}
	}

	private static void addKeyPairs(LockName held, LockName wanted, List<LockPair> pairs) {
		for (int i = 0; i < Math.max(1, held.keys().size()); i++) {
			for (int j = 0; j < Math.max(1, wanted.keys().size()); j++) {
				if (pairs.size() == MAX_KEY_PAIRS_OF_REQUEST) {
					return;
				}
				pairs.add(new LockPair(withKey(held, i), withKey(wanted, j)));
			}
		}
	}

	/**
	 * Compares and stores the pairs in one step, so that two calls that deadlock at their
	 * first meeting do not miss each other.
	 * @return the inversions to report
	 */
	private synchronized List<OrderInversion> learn(Set<LockPair> namePairs, List<LockPair> keyPairs, CodePlace place) {
		List<OrderInversion> found = new ArrayList<>();
		for (LockPair pair : namePairs) {
			List<ObservedLockPair> back = this.names.path(pair.then(), pair.first());
			if (!back.isEmpty() && isToReport(pair)) {
				found.add(OrderInversion.ofNames(new ObservedLockPair(pair, place), back));
			}
		}
		for (LockPair pair : keyPairs) {
			ObservedLockPair opposite = this.keys.opposite(pair);
			if (opposite != null && isToReport(pair)) {
				found.add(OrderInversion.ofKeys(new ObservedLockPair(pair, place), opposite));
			}
		}
		// A refused call takes nothing. Its pairs would make the right order look wrong
		if (found.isEmpty() || this.policy != LockOrderPolicy.REFUSE) {
			namePairs.forEach((pair) -> this.names.add(new ObservedLockPair(pair, place)));
			keyPairs.forEach((pair) -> this.keys.add(new ObservedLockPair(pair, place)));
		}
		return found;
	}

	private boolean isToReport(LockPair pair) {
		return this.policy == LockOrderPolicy.REFUSE || this.warnOnce
			.claim(new LockPair(withKeys(pair.first(), List.of()), withKeys(pair.then(), List.of())));
	}

	private void report(OrderInversion inversion) {
		if (this.policy == LockOrderPolicy.REFUSE) {
			throw new LockPolicyException(inversion.problem(),
					inversion.remedy() + ". If the order is harmless, set lock.policy.order to warn");
		}
		logger.atWarn()
			.addKeyValue("lock", inversion.now().pair().then().name())
			.log("{}. {}. If the order is harmless, set lock.policy.order to ignore", inversion.problem(),
					inversion.remedy());
	}

	private static LockName withKey(LockName lock, int index) {
		return (lock.keys().size() <= 1) ? lock : withKeys(lock, List.of(lock.keys().get(index)));
	}

	private static LockName withKeys(LockName lock, List<String> keys) {
		return lock.keys().equals(keys) ? lock : new LockName(lock.name(), keys, lock.scope());
	}

}
