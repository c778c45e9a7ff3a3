package io.quorumlock.quorum.readwrite;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.Call;
import io.quorumlock.quorum.queue.CountingClient;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Many writers of one instance on different keys, in virtual time. */
class WriterThrottleTests {

	private static final Duration ROUND_TRIP = Duration.ofMillis(20);

	private final Cluster cluster = new Cluster(new World(1), 1);

	private final CountingClient counted = new CountingClient(this.cluster, "counted");

	@BeforeEach
	void connect() {
		this.counted.setRoundTrip(ROUND_TRIP);
		new Call(this.counted.client(), LeaseRequest.of("keeps-the-session")).after(this.cluster,
				Duration.ofSeconds(1));
		this.counted.resetCounts();
	}

	@Test
	void burstAsksForFewWritersAtATimeAndServesAllOfThem() {
		List<Call> writers = write(0, 50, Duration.ZERO);
		this.cluster.pass(ROUND_TRIP.multipliedBy(2).minusMillis(1));
		assertThat(this.counted.count(Operation.Acquire.class)).isEqualTo(WriterThrottle.MAX_ASKING * 33);
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(writers).allMatch((writer) -> writer.lease().isHeld());
	}

	@Test
	void writersThatWaitForReadersLeaveTheLine() {
		Cluster.Client other = this.cluster.client();
		IntStream.range(0, 20).forEach((key) -> new Call(other, request(key).withAccess(LockAccess.SHARED)));
		this.cluster.pass(ROUND_TRIP);
		List<Call> writers = write(0, 21, Duration.ofMinutes(1));
		this.cluster.pass(Duration.ofMillis(500));
		assertThat(writers).filteredOn((writer) -> writer.result() != null).containsExactly(writers.get(20));
	}

	@Test
	void lastingOverloadServesWhatTheStoreManagesAndTellsTheOthersWhy() {
		List<Call> writers = new ArrayList<>();
		for (int step = 0; step < 25; step++) {
			writers.addAll(write(step * 16, 16, Duration.ofMillis(200)));
			this.cluster.pass(ROUND_TRIP);
		}
		this.cluster.pass(Duration.ofSeconds(1));
		// Sixteen writers at a time take three round trips
		assertThat(writers).filteredOn((writer) -> writer.result() instanceof AcquireResult.Acquired)
			.hasSizeGreaterThanOrEqualTo(25 / 3 * 16)
			.hasSizeLessThan(writers.size());
		assertThat(writers).extracting(Call::result)
			.filteredOn((result) -> !(result instanceof AcquireResult.Acquired))
			.allSatisfy((result) -> assertThat(result).isInstanceOf(AcquireResult.Unavailable.class)
				.asString()
				.contains("busy with other writers of this instance, of which at most 16 ask at a time"));
		assertThat(write(1000, 1, Duration.ZERO).get(0).after(this.cluster, ROUND_TRIP.multipliedBy(4)))
			.isInstanceOf(AcquireResult.Acquired.class);
	}

	private List<Call> write(int firstKey, int count, Duration wait) {
		return IntStream.range(firstKey, firstKey + count)
			.mapToObj((key) -> new Call(this.counted.client(), request(key).withAccess(LockAccess.EXCLUSIVE), wait))
			.toList();
	}

	private static LeaseRequest request(int key) {
		return LeaseRequest.of("tenant", "" + key);
	}

}
