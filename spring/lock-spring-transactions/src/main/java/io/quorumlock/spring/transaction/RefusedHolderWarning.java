package io.quorumlock.spring.transaction;

import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.quorum.engine.LockMonitor;
import io.quorumlock.quorum.lease.QuorumLease;
import org.slf4j.Logger;

/**
 * Warns once if a fence refuses a lease that the store, asked afterwards, still regards
 * as held. The higher token in the fence then cannot come from a later holder in this
 * store. That may be the only sign of instances that have no node in common. Thread-safe.
 */
public final class RefusedHolderWarning implements Consumer<Lease> {

	private static final Logger logger = Loggers.get(RefusedHolderWarning.class);

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private final Supplier<LockMonitor> monitor;

	public RefusedHolderWarning(Supplier<LockMonitor> monitor) {
		this.monitor = monitor;
	}

	/** Asks the store about a lease that a fence has just refused, without waiting. */
	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void accept(Lease lease) {
		if (this.warnOnce.hasWarned() || !lease.isHeld()) {
			return;
		}
		LockName lock = lease.lock();
		long token = lease.fencingToken().value();
		QuorumLease slot = FenceTokenSelector.isReader(lease) ? FenceTokenSelector.readerSlots(lease).get(0) : null;
		CompletionStage<Boolean> answer = (slot != null) ? this.monitor.get().isHeldInStore(slot.lock(), slot.token())
				: this.monitor.get().isHeldInStore(lock, token);
		answer.thenAccept((isHeld) -> {
			if (isHeld) {
				warn(lock, token);
			}
		});
	}

	private void warn(LockName lock, long token) {
		this.warnOnce.atWarn()
			.addKeyValue("lock", lock.name())
			.log("Locks may be held twice: the fence has refused a transaction under lock '{}' with token {}, "
					+ "although the store still regards that lease as held. Another instance probably keeps the "
					+ "same locks on other servers, so give all instances the same 'lock.nodes'. If they already "
					+ "have them, the store has lost its highest tokens, so check the clocks of the instances", lock,
					token);
	}

}
