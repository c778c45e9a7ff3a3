package io.quorumlock.jdbc.node;

import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.ValueTableCheck;
import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs why a node cannot use {@code lock_text}, the table in which saved values survive a
 * crash, whenever the reason changes. The entry is a warning if the node could use the
 * table before. Only the node's worker uses this class.
 */
final class ValueTableProblemLogger {

	private static final Logger logger = Loggers.get(ValueTableProblemLogger.class);

	private static final String OTHER_PREFIX = ". Alternatively, stop all instances and choose another "
			+ "'lock.jdbc.table-prefix'";

	private final String prefix;

	private ValueTableCheck.@Nullable State last;

	ValueTableProblemLogger(String prefix) {
		this.prefix = prefix;
	}

	void found(ValueTableCheck.State state) {
		String remedy = remedy(state);
		if (remedy != null && state != this.last) {
			logger.atLevel((this.last == ValueTableCheck.State.USABLE) ? Level.WARN : Level.INFO)
				.log("A crash or a failover of PostgreSQL loses checkpoints, and the pauses and last runs of jobs. "
						+ "To keep them, {}. No restart is needed{}", remedy,
						(state == ValueTableCheck.State.FOREIGN) ? OTHER_PREFIX : "");
		}
		this.last = state;
	}

	private @Nullable String remedy(ValueTableCheck.State state) {
		String name = this.prefix + "text";
		String script = "run " + Schema.VALUES_FILE + " from the jar of lock-jdbc"
				+ (this.prefix.equals("lock_") ? "" : " (with '" + this.prefix + "' in place of 'lock_')");
		return switch (state) {
			case USABLE -> null;
			case MISSING, MISSING_AND_MANAGED ->
				script + " as the owner of " + this.prefix + "name, and let this user read and write " + name;
			case MISSING_AND_PUBLISHED -> script + ", first on the subscribers of this database's logical replication";
			case FORBIDDEN -> "grant this user select, insert, update and delete on " + name;
			case FOREIGN -> "rename the table " + name + ", which does not belong to these locks, and " + script;
		};
	}

}
