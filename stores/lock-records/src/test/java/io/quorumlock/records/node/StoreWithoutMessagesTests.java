package io.quorumlock.records.node;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeVote;
import io.quorumlock.QuarantineCause;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.command.Delivery;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.testing.MemoryLockStore;
import io.quorumlock.records.testing.MemoryRecords;
import io.quorumlock.store.StoreLocks;
import io.quorumlock.testing.MarkerContract;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Lock managers on a store that has only the required methods. */
@Tag("gate")
class StoreWithoutMessagesTests extends MarkerContract {

	private final Map<Integer, MemoryRecords> stores = new ConcurrentHashMap<>();

	@Override
	protected List<Situation> situations() {
		return List.of(new Situation("emptied", (store) -> records(store).wipe(), QuarantineCause.EMPTIED),
				new Situation("restored", (store) -> records(store).backup().run(), QuarantineCause.RESTORED));
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		return StoreLocks.connect(settings, new MemoryLockStore(records(store)), RecordNodeSettings.defaults());
	}

	@Test
	void holderNoticesThatItsStoreWasEmptied() throws InterruptedException {
		MemoryRecords records = records(100);
		try (QuorumLockManager holder = connect(100, "holder"); Lease held = holder.acquire(LeaseRequest.of("job"))) {
			records.wipe();
			Await.until("the marker is back", () -> !records.read(List.of(RecordStore.MARKER)).records().isEmpty());
			try (QuorumLockManager next = start(100, settings("next"))) {
				assertThat(ask(next, LeaseRequest.of("job"))).isNotEqualTo(NodeVote.Vote.GRANTED);
			}
			held.ensureHeld();
		}
	}

	@Test
	void forcedReleaseReachesAHolderThatAcceptsIt() throws InterruptedException {
		try (QuorumLockManager operator = connect(101, "operator");
				QuorumLockManager holder = connect(101, "holder");
				Lease held = holder.acquire(LeaseRequest.of("job"))) {
			assertThat(force(operator, held)).isEqualTo(Delivery.NOT_ACCEPTED);
			holder.engine().monitor().acceptForcedReleases();
			Await.sparinglyUntil("the command is saved", () -> force(operator, held) == Delivery.SAVED);
			holder.engine().timers().execute(() -> holder.engine().coordination().commands().poller().refresh());
			Await.until("the lock is taken away", () -> !held.isHeld());
		}
	}

	private static Delivery force(QuorumLockManager operator, Lease lease) {
		return operator.engine()
			.monitor()
			.requestForcedRelease(lease.lock(), lease.fencingToken())
			.toCompletableFuture()
			.join()
			.orElseThrow()
			.delivery();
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
