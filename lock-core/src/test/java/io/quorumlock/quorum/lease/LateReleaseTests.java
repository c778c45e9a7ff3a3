package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LossCause;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testing.SteppedEngine;
import io.quorumlock.testing.WatchedLease;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static io.quorumlock.testing.SteppedEngine.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

/** After a pause of the process, a holder ends its lease before any timer has run. */
class LateReleaseTests {

	private static final Duration HOUR = Duration.ofHours(1);

	private final SteppedEngine engine = new SteppedEngine();

	private final RecordedLog log = new RecordedLog("io.quorumlock.quorum");

	@AfterEach
	void closeLog() {
		this.log.close();
	}

	static List<Named<LeaseRequest>> requests() {
		return List.of(Named.of("plain", ORDERS), Named.of("retained", ORDERS.withRetain(Duration.ofSeconds(1))),
				Named.of("minimum hold", ORDERS.withMinHold(HOUR)), Named.of("permit", ORDERS.withPermits(2)),
				Named.of("reader", ORDERS.withAccess(LockAccess.SHARED)),
				Named.of("writer", ORDERS.withAccess(LockAccess.EXCLUSIVE)));
	}

	static Stream<Arguments> requestsAndEnds() {
		List<Named<Consumer<CallerLease>>> ends = List.of(Named.of("close", LateReleaseTests::closeExpired),
				Named.of("release", CallerLease::release),
				Named.of("releaseUnconfirmed", CallerLease::releaseUnconfirmed),
				Named.of("revoke", (lease) -> lease.revoke(LossCause.HELD_TOO_LONG)));
		return requests().stream().flatMap((request) -> ends.stream().map((end) -> Arguments.of(request, end)));
	}

	@ParameterizedTest
	@MethodSource("requestsAndEnds")
	void expiredLeaseIsLostOnce(LeaseRequest request, Consumer<CallerLease> end) {
		CallerLease lease = this.engine.hold(request);
		WatchedLease holder = new WatchedLease(lease);
		this.engine.pause(lease.remaining());
		end.accept(lease);
		closeExpired(lease);
		assertLostOnce(holder);
		this.engine.assertNothingIsLeft();
	}

	@ParameterizedTest
	@MethodSource("requests")
	void leaseThatIsReleasedAtTheLastMomentIsNotLost(LeaseRequest request) {
		CallerLease lease = this.engine.hold(request);
		WatchedLease holder = new WatchedLease(lease);
		this.engine.pause(lease.remaining().minusMillis(1));
		lease.release();
		this.engine.pause(HOUR);
		lease.release();
		this.engine.assertEndedOnce(holder);
		assertThat(holder.wasLost()).isFalse();
	}

	@Test
	void nextCallerGetsANewLease() {
		CallerLease lease = this.engine.hold(ORDERS);
		WatchedLease holder = new WatchedLease(lease);
		SteppedEngine.Caller next = this.engine.ask();
		this.engine.pause(lease.remaining());
		lease.releaseUnconfirmed();
		assertLostOnce(holder);
		assertThat(next.lease().lease()).isNotSameAs(lease.lease());
		assertThat(next.lease().isHeld()).isTrue();
	}

	@Test
	void leaseThatExpiresWhileItIsRetainedIsNeitherReportedNorReused() {
		CallerLease lease = this.engine.hold(ORDERS.withRetain(Duration.ofSeconds(1)));
		WatchedLease holder = new WatchedLease(lease);
		lease.close();
		this.engine.pause(HOUR);
		CallerLease next = this.engine.hold(ORDERS);
		assertThat(next.lease()).isNotSameAs(lease.lease());
		assertThat(next.isHeld()).isTrue();
		this.engine.assertEndedOnce(holder);
		assertThat(holder.wasLost()).isFalse();
	}

	@Test
	void eachReaderOfASlotIsToldOnce() {
		LeaseRequest reading = ORDERS.withAccess(LockAccess.SHARED);
		List<WatchedLease> readers = Stream.generate(() -> new WatchedLease(this.engine.hold(reading)))
			.limit(2)
			.toList();
		this.engine.pause(HOUR);
		readers.forEach((reader) -> closeExpired(reader.lease()));
		this.engine.settle();
		assertThat(readers).allMatch(WatchedLease::wasLost).allSatisfy(WatchedLease::assertOneEnd);
		assertThat(lostLines()).hasSize(2);
	}

	@Test
	void writerIsLostWithASlotOfWhichTheEngineHasNotToldIt() {
		CallerLease lease = this.engine.hold(ORDERS.withAccess(LockAccess.EXCLUSIVE));
		WatchedLease holder = new WatchedLease(lease);
		lease.readerSlots().get(7).expire();
		lease.releaseUnconfirmed();
		assertLostOnce(holder);
		this.engine.assertNothingIsLeft();
	}

	@Test
	void leaseThatOutlastsTheShutdownIsLost() {
		CallerLease lease = this.engine.hold(ORDERS);
		WatchedLease holder = new WatchedLease(lease);
		this.engine.engine().close(Duration.ZERO);
		this.engine.settle();
		this.engine.pause(HOUR);
		closeExpired(lease);
		assertLostOnce(holder);
	}

	/**
	 * Closes a lease while the engine thread stands still. The call has its own thread,
	 * because it would wait for ever for the confirmation of a release.
	 */
	private static void closeExpired(Lease lease) {
		CompletableFuture<Void> closing = CompletableFuture.runAsync(lease::close, (task) -> new Thread(task).start());
		Await.until("the lease has ended", () -> EngineAccess.hasEnded(lease));
		assertThat(EngineAccess.wasReleased(lease)).as("released").isFalse();
		closing.join();
	}

	private void assertLostOnce(WatchedLease holder) {
		this.engine.settle();
		assertThat(holder.wasLost()).as("told of the loss").isTrue();
		this.engine.assertEndedOnce(holder);
		assertThat(lostLines()).hasSize(1);
	}

	private List<String> lostLines() {
		return this.log.warnings().stream().filter((line) -> line.startsWith("Lost lock")).toList();
	}

}
