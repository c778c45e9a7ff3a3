package io.quorumlock.records.node;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.assembly.LockAssembly;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.testing.ForwardingStore;
import io.quorumlock.records.testing.MemoryRecords;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.time.Waits;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A listing of the held locks ends before the console asks for the next one. */
@RealTime
class LongListingTests {

	private static final Duration PAGE_TIME = Duration.ofMillis(100);

	@Test
	void listingOfALargeStoreIsCutShort() {
		AtomicInteger pages = new AtomicInteger();
		RecordStore endless = new ForwardingStore(new MemoryRecords().client()) {
			@Override
			public Page list(String prefix, String after) {
				if (!prefix.equals(RecordKeys.NAMES)) {
					return super.list(prefix, after);
				}
				Waits.atMost(PAGE_TIME, new CompletableFuture<>());
				return new Page(Map.of(prefix + pages.incrementAndGet(), new Stored("1", "")), true);
			}
		};
		try (QuorumLockManager manager = RecordLockManagerFactory.connect("store", endless,
				LockAssembly.defaultsOnDisk("shop", "ann"), RecordNodeSettings.defaults())) {
			assertThat(manager.engine().monitor().heldLocks().toCompletableFuture().join().complete()).isFalse();
			// A slow machine reads fewer pages
			assertThat(pages).hasValueLessThan((int) Duration.ofSeconds(10).dividedBy(PAGE_TIME));
		}
	}

}
