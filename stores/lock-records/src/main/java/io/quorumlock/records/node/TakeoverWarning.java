package io.quorumlock.records.node;

import io.quorumlock.log.Loggers;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Warns if a process ends while it still waits for something that has probably ended long
 * ago. In a store without a clock, each process begins that wait anew, so a series of
 * short processes would never get the lock. A process that lives on needs no warning.
 */
final class TakeoverWarning {

	private static final Logger logger = Loggers.get(TakeoverWarning.class);

	/** The name that was last refused because of a holder that seems to be dead. */
	private volatile @Nullable String blocked;

	/** Whether the last request has met a quarantine that seems to be over. */
	private volatile boolean isQuarantined;

	/** Notes a decision. Worker only. */
	void note(Operation operation, Answer answer, RecordSnapshot snapshot) {
		this.isQuarantined = snapshot.isQuarantineOverdue();
		if (operation instanceof Operation.Acquire acquire) {
			if (answer instanceof Answer.Taken && snapshot.isHolderOverdue(acquire.name())) {
				this.blocked = acquire.name();
			}
			else if (acquire.name().equals(this.blocked)) {
				this.blocked = null;
			}
		}
	}

	/** Notes that the wait may be over, because an expired session has been deleted. */
	void clear() {
		this.blocked = null;
	}

	/** Logs the warning if it applies. Any thread may call this method. */
	void logAtEnd(String node) {
		if (this.blocked != null || this.isQuarantined) {
			logger.atWarn()
				.addKeyValue("node", node)
				.log("This instance ends before it has got a lock whose holder seems to be dead, or whose quarantine "
						+ "seems to be over. The lock store '{}' has no clock, so one instance has to keep running "
						+ "for a whole lease time to be sure. Let the call wait for longer than the lease time, or "
						+ "give the store a clock, as 'lock.portable-jdbc.clock-query' does for the portable JDBC "
						+ "store", node);
		}
	}

}
