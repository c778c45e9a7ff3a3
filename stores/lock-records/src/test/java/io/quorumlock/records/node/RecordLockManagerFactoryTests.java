package io.quorumlock.records.node;

import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.testing.ForwardingStore;
import io.quorumlock.records.testing.MemoryRecords;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class RecordLockManagerFactoryTests {

	@Test
	void impossibleQuorumLeavesNoOpenStoreAndNoThread() {
		Set<Thread> before = Thread.getAllStackTraces().keySet();
		AtomicBoolean closed = new AtomicBoolean();
		RecordStore store = new ForwardingStore(new MemoryRecords().client()) {

			@Override
			public void close() {
				closed.set(true);
				super.close();
			}

		};
		assertThatIllegalArgumentException()
			.isThrownBy(() -> RecordLockManagerFactory.connect("memory", store,
					QuorumSettings.defaults("shop", "ann", 2), RecordNodeSettings.defaults()))
			.withMessageContaining("quorum");
		assertThat(closed).isTrue();
		Await.sparinglyUntil("the threads have ended",
				() -> Thread.getAllStackTraces()
					.keySet()
					.stream()
					.noneMatch((thread) -> !before.contains(thread) && thread.getName().startsWith("lock-")));
	}

}
