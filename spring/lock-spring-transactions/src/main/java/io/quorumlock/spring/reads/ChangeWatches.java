package io.quorumlock.spring.reads;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.Map;

import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.reads.SessionCache.Watch;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Warns at the commit if an item that a refresh could not compare has been changed. Only
 * one thread uses it.
 * <p>
 * All calls that join a transaction share one instance, which keeps only the latest watch
 * for each warning and item. That loses nothing. If the item has not changed between two
 * calls, their watches are alike. If it has changed, it differs at the commit from what
 * at least one of them has seen, so the warning is certain.
 */
final class ChangeWatches implements TransactionSynchronization {

	private final WarnOnce warnOnce;

	private final Map<String, Warning> warnings = new LinkedHashMap<>(0);

	ChangeWatches(WarnOnce warnOnce) {
		this.warnOnce = warnOnce;
	}

	/**
	 * Returns the watches of the running transaction, for a further call. Items that have
	 * left their cache are looked at for the last time, so that their memory is freed.
	 */
	static ChangeWatches ofTransaction(WarnOnce warnOnce) {
		for (TransactionSynchronization each : TransactionSynchronizationManager.getSynchronizations()) {
			if (each instanceof ChangeWatches known && known.warnOnce.equals(warnOnce)) {
				known.warnings.values().forEach(Warning::dropDetached);
				return known;
			}
		}
		ChangeWatches first = new ChangeWatches(warnOnce);
		TransactionSynchronizationManager.registerSynchronization(first);
		return first;
	}

	void add(String message, Watch watch) {
		this.warnings.computeIfAbsent(message, (key) -> new Warning()).add(watch);
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		this.warnings.forEach((message, warning) -> {
			if (!readOnly && warning.isDue()) {
				this.warnOnce.about(message).log(message);
			}
		});
	}

	/** The watches that lead to the same message. */
	private static final class Warning {

		private final IdentityHashMap<Object, Watch> watches = new IdentityHashMap<>();

		private boolean isCertain;

		void add(Watch watch) {
			Watch former = this.isCertain ? null : this.watches.put(watch.item(), watch);
			if (former != null && former.changed().getAsBoolean()) {
				this.isCertain = true;
				this.watches.clear();
			}
		}

		void dropDetached() {
			this.watches.values().removeIf((each) -> {
				boolean isDetached = !each.cached().getAsBoolean();
				this.isCertain = this.isCertain || (isDetached && each.changed().getAsBoolean());
				return isDetached;
			});
		}

		boolean isDue() {
			return this.isCertain || this.watches.values().stream().anyMatch((each) -> each.changed().getAsBoolean());
		}

	}

}
