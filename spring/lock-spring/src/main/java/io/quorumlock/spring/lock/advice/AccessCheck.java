package io.quorumlock.spring.lock.advice;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

import io.quorumlock.LockAccess;

/**
 * Checks the {@code access} of the {@code @DistributedLock} methods at startup: each name
 * is either a plain lock or a read-write lock, and a read-write lock has no attribute
 * that it cannot support.
 */
final class AccessCheck {

	/** The first method that was found for each lock name. */
	private final Map<String, Use> first = new ConcurrentHashMap<>();

	/**
	 * Checks one method.
	 * @param method the method, as messages name it
	 * @param mistakes receives each problem with its remedy
	 */
	void check(LockDefinition definition, String method, BiConsumer<String, String> mistakes) {
		Use other = this.first.computeIfAbsent(definition.name(), (name) -> new Use(method, definition.access()));
		if ((other.access() != LockAccess.PLAIN) != definition.isReadWrite() && !definition.name().isEmpty()) {
			mistakes.accept(
					"it takes lock '" + definition.name() + "' as " + definition.access() + ", but " + other.method()
							+ " takes it as " + other.access() + ", and a plain holder would not wait for readers",
					"Set access to SHARED or EXCLUSIVE on every method with this lock name, or use two names. If the "
							+ "lock is already in production, convert it in two deployments, as the page 'Upgrading' "
							+ "of the reference describes");
		}
		if (definition.isReadWrite()) {
			checkAttributes(definition, mistakes);
		}
	}

	private static void checkAttributes(LockDefinition definition, BiConsumer<String, String> mistakes) {
		if (definition.permits() > 1) {
			mistakes.accept("a read-write lock cannot have permits", "Remove permits, or remove access");
		}
		if (definition.key() != null && definition.key().givesSeveral()) {
			mistakes.accept("its key gives several keys, but a read-write lock has only one",
					"Lock one key in each call, and nest such calls in a fixed order if you need several");
		}
		if (definition.access() == LockAccess.SHARED && definition.times().minHold() != null
				&& !definition.times().minHold().isZero()) {
			mistakes.accept("a SHARED call cannot have a minimum hold time",
					"Remove minHold. If lock.locks." + definition.name()
							+ ".min-hold sets it, write it into the annotations of the EXCLUSIVE methods instead");
		}
		if (definition.job() != null && definition.job().isEnabled()) {
			mistakes.accept("it is @Scheduled, and a job needs a plain lock to run only once for all instances",
					"Give the job a lock with another name, and let it call a method of another bean that has the "
							+ "read-write lock");
		}
	}

	private record Use(String method, LockAccess access) {
	}

}
