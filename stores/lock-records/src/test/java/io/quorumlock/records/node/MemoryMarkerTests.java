package io.quorumlock.records.node;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeVote;
import io.quorumlock.QuarantineCause;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.testing.MemoryRecords;
import io.quorumlock.testing.MarkerContract;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What lock managers do when records in memory are lost. */
class MemoryMarkerTests extends MarkerContract {

	private final Map<Integer, MemoryRecords> stores = new ConcurrentHashMap<>();

	@Override
	protected List<Situation> situations() {
		return List.of(new Situation("emptied", (store) -> records(store).wipe(), QuarantineCause.EMPTIED),
				new Situation("restored", (store) -> records(store).backup().run(), QuarantineCause.RESTORED));
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		return RecordLockManagerFactory.connect("memory", records(store).client(), settings,
				RecordNodeSettings.defaults());
	}

	/** The store shows no signs of use, so only the running instance can tell. */
	@Test
	void idleInstanceNoticesAtOnceThatItsStoreWasEmptied() {
		MemoryRecords records = records(100);
		try (QuorumLockManager idle = connect(100, "idle")) {
			records.wipe();
			Await.until("the marker is back", () -> !records.read(List.of(RecordStore.MARKER)).records().isEmpty());
			assertThat(ask(idle, LeaseRequest.of("job"))).isEqualTo(NodeVote.Vote.QUARANTINED);
		}
	}

	/** Returns a store that has a marker already, which saves the probation. */
	private MemoryRecords records(int store) {
		return this.stores.computeIfAbsent(store, (ignored) -> {
			MemoryRecords records = new MemoryRecords();
			records.write(List.of(new Write(RecordStore.MARKER, null, RecordAccess.markerOfNewStore(1, ""))));
			return records;
		});
	}

}
