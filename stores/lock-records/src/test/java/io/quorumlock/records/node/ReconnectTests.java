package io.quorumlock.records.node;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.testing.ForwardingStore;
import io.quorumlock.records.testing.MemoryRecords;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** What a lock manager sends to a store that has come back. */
class ReconnectTests {

	private final FailingStore store = new FailingStore();

	@Test
	void renewalComesFirst() throws InterruptedException {
		try (QuorumLockManager manager = RecordLockManagerFactory.connect("memory", this.store,
				PatientSettings.of("shop", "ann", 1), RecordNodeSettings.defaults())) {
			Lease lease = manager.acquire(LeaseRequest.of("job"));
			this.store.isDown = true;
			manager.health();
			// The first attempt to reconnect is followed by a renewal, which fails
			Await.until("two attempts have failed", this.store.opens::get, (seen) -> seen >= 3);
			this.store.requests.clear();
			this.store.isDown = false;
			Await.until("the session is renewed", () -> this.store.requests, (sent) -> sent.contains("write s"));
			assertThat(this.store.requests.stream().takeWhile((request) -> !request.equals("write s")))
				.as("the requests before the renewal, which must not include a registration")
				.startsWith("open")
				.doesNotContain("read d", "write i", "list i");
			lease.close();
		}
	}

	/** Notes each request with the kind of its first record other than the marker. */
	private static final class FailingStore extends ForwardingStore {

		private final List<String> requests = new CopyOnWriteArrayList<>();

		private final AtomicInteger opens = new AtomicInteger();

		private volatile boolean isDown;

		FailingStore() {
			super(new MemoryRecords().client());
		}

		private void note(String request) {
			if (this.isDown) {
				throw new RecordStoreException(Kind.UNREACHABLE, "the store is down", null);
			}
			this.requests.add(request);
		}

		@Override
		public void open() {
			this.opens.incrementAndGet();
			note("open");
		}

		@Override
		public Reading read(List<String> keys) {
			note("read " + keys.get(0).charAt(0));
			return super.read(keys);
		}

		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			note("write " + writes.get(writes.size() - 1).key().charAt(0));
			return super.write(writes, thenRead);
		}

		@Override
		public Page list(String prefix, String after) {
			note("list " + prefix.charAt(0));
			return super.list(prefix, after);
		}

	}

}
