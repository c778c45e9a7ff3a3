package io.quorumlock.records;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import io.quorumlock.node.Decision.Message;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.worker.WorkerConnection.Purged;
import io.quorumlock.records.RecordStore.Write;

/** Removes the sessions that have expired, and the names that are no longer needed. */
final class Cleanup {

	private final Records records;

	Cleanup(Records records) {
		this.records = records;
	}

	/**
	 * Looks at all sessions, and deletes those that have expired. An instance with
	 * another clock needs this look: it would otherwise see a dead holder for the first
	 * time when it wants the lock, and would have to take it for alive.
	 * @return the incarnation of the store
	 */
	long sweep() {
		View view = this.records.read(List.of());
		Set<String> keys = view.readAllSessions();
		this.records.stopwatch().keepOnly(keys);
		this.records.memory().keepSessions(keys);
		if (!view.isOutdated() && !this.records.write(view.deletionsOfExpiredSessions()).isEmpty()) {
			this.records.messages().add(new Message(Incarnation.CHANNEL, Incarnation.SESSION_EXPIRED));
		}
		return view.incarnation().startedAt();
	}

	/**
	 * Cleans up one page of names. A name whose holder has died is released, so that its
	 * highest token is kept for as long as after a release.
	 */
	Purged purge(String after) {
		View view = this.records.read(List.of());
		NodeState.Page page = view.names(Operation.ListHeld.BEGINNING + after);
		long now = view.nowMillis();
		List<Write> writes = new ArrayList<>();
		page.records().forEach((name, record) -> {
			NameRecord.Grant grant = record.grant();
			if (grant != null && isDeleted(grant.session(), view)) {
				writes.add(view.writeName(name, record.released(now + this.records.rules().fenceRetentionMillis())));
			}
			else if (grant == null && isUnused(record, now)) {
				writes.add(view.write(Keys.of(name), null));
			}
		});
		if (!view.isOutdated()) {
			this.records.write(writes);
		}
		return new Purged(page.next().substring(Operation.ListHeld.BEGINNING.length()),
				writes.size() > page.records().size() / 4);
	}

	private static boolean isDeleted(SessionId session, View view) {
		try {
			return view.session(session) == null;
		}
		catch (UnreadableRecordException ex) {
			return false;
		}
	}

	private static boolean isUnused(NameRecord record, long now) {
		return record.keptUntil() <= now && (record.queue().isEmpty() || record.queueKeptUntil() <= now)
				&& record.texts().values().stream().allMatch((text) -> text.keptUntil() <= now);
	}

}
