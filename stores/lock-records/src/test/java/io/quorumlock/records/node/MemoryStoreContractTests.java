package io.quorumlock.records.node;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.records.testing.ForwardingStore;
import io.quorumlock.records.testing.MemoryRecords;
import io.quorumlock.records.testing.RecordStoreContract;
import io.quorumlock.records.testing.SharedNumber;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Shows that the records in memory, on which other tests rely, are a valid store. */
@Tag("gate")
class MemoryStoreContractTests extends RecordStoreContract {

	private final MemoryRecords records = new MemoryRecords();

	@Override
	protected RecordStore connect() {
		return this.records.client();
	}

	@Test
	void storeThatRefusesMessagesStaysConnected() throws InterruptedException {
		AtomicInteger opened = new AtomicInteger();
		AtomicInteger refused = new AtomicInteger();
		try (SharedNumber number = new SharedNumber(
				(settings) -> RecordLockManagerFactory.connect("memory", new ForwardingStore(connect()) {
					@Override
					public void open() {
						opened.incrementAndGet();
					}

					@Override
					public void publish(String text) {
						refused.incrementAndGet();
						throw new RecordStoreException(NodeProblem.Kind.PERMISSION, "not allowed", null);
					}
				}, settings, RecordNodeSettings.defaults()))) {
			Await.until("messages were refused", () -> refused.get(), (seen) -> seen > 3);
			number.verify();
		}
		assertThat(opened).hasValue(3);
	}

	@Test
	void threeInstancesLoseNoUpdateWhileRequestsFail() throws InterruptedException {
		AtomicInteger writes = new AtomicInteger();
		try (SharedNumber number = new SharedNumber(
				(settings) -> RecordLockManagerFactory.connect("memory", new ForwardingStore(connect()) {
					@Override
					public Written write(List<Write> all, List<String> thenRead) {
						Written written = super.write(all, thenRead);
						if (all.get(0).key().endsWith("/number") && writes.incrementAndGet() % 10 == 0) {
							throw new RecordStoreException(NodeProblem.Kind.SILENT, "no answer", null);
						}
						return written;
					}
				}, settings, RecordNodeSettings.defaults()))) {
			Await.until("some answers were lost", () -> writes.get(), (seen) -> seen > 50);
			number.verify();
		}
	}

}
