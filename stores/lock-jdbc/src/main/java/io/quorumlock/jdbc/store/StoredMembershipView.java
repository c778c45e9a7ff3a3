package io.quorumlock.jdbc.store;

import io.quorumlock.node.MembershipViewRecord;

/**
 * The row of {@code lock_session} that holds the {@link MembershipViewRecord}.
 *
 * @param turnover how often an instance has entered or left. That does not change the
 * record of an outdated view, but makes an earlier count of the entries wrong
 */
public record StoredMembershipView(MembershipViewRecord record, long turnover) {
}
