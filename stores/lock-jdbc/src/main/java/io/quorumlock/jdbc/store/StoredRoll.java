package io.quorumlock.jdbc.store;

import io.quorumlock.node.RollRecord;

/**
 * The row of {@code lock_session} that holds the {@link RollRecord}.
 *
 * @param turnover how often an instance has entered or left. That does not change the
 * record of an outdated roll, but makes an earlier count of the entries wrong
 */
public record StoredRoll(RollRecord record, long turnover) {
}
