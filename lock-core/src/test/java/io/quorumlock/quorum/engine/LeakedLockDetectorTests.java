package io.quorumlock.quorum.engine;

import java.time.Duration;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.Cluster.Client;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for threads that end while they hold a lock.
 */
class LeakedLockDetectorTests {

	private final Cluster cluster = new Cluster(new World(1), 3);

	private final Client client = this.cluster.client();

	private final LeakedLockDetector detector = new LeakedLockDetector(this.client.manager().engine());

	private final RecordedLog log = new RecordedLog(LockLog.class.getName());

	@AfterEach
	void close() {
		this.log.close();
	}

	@Test
	void threadThatEndsWithoutReleasingItsLockIsNamedOnce() throws Exception {
		Lease lease = acquireInAThreadThatEnds();
		this.cluster.pass(Duration.ofMinutes(5));
		assertThat(lease.isHeld()).isTrue();
		assertThat(this.log.lines()).singleElement()
			.asString()
			.startsWith("WARN Thread worker-1 has ended without releasing lock 'orders/42' with token "
					+ lease.fencingToken() + ", acquired 30 s ago");
		assertThat(this.log.lastFields()).containsEntry("lock", "orders").containsEntry("key", "42");
	}

	@Test
	void threadThatIsAliveOrNeedNotReleaseItsLockIsNotNamed() throws Exception {
		Call another = new Call(this.client, LeaseRequest.of("another"));
		QuorumLockManager.internalsOf(this.client.manager()).detach(acquireInAThreadThatEnds());
		this.detector.expect(another.result());
		this.cluster.pass(Duration.ofMinutes(5));
		assertThat(another.lease().isHeld()).isTrue();
		assertThat(this.log.lines()).isEmpty();
	}

	private Lease acquireInAThreadThatEnds() throws InterruptedException {
		Call call = new Call(this.client);
		this.cluster.pass(Duration.ofMillis(1));
		Thread worker = new Thread(() -> this.detector.expect(call.result()), "worker-1");
		worker.start();
		worker.join();
		return call.lease();
	}

}
