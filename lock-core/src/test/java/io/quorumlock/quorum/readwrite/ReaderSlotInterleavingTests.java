package io.quorumlock.quorum.readwrite;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LossCause;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.testing.Race;
import io.quorumlock.testing.SteppedEngine;
import io.quorumlock.testing.WatchedLease;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Readers join and leave a {@link ReaderSlot} on their own threads, and race with the
 * engine.
 */
@OpenEnded
@Tag("slow")
class ReaderSlotInterleavingTests {

	private static final LeaseRequest READ = SteppedEngine.ORDERS.withAccess(LockAccess.SHARED);

	private static final Duration WAIT = Duration.ofHours(1);

	@Test
	void everyInterleavingEndsWell() {
		Map<String, Consumer<Race>> races = new TreeMap<>();
		races.put("readerNeverJoinsAReaderSlotThatIsBeingReleased",
				this::readerNeverJoinsAReaderSlotThatIsBeingReleased);
		races.put("readerThatJoinsALostReaderSlotIsTold", this::readerThatJoinsALostReaderSlotIsTold);
		races.put("lastTwoReadersFreeTheReaderSlotAndReturn", this::lastTwoReadersFreeTheReaderSlotAndReturn);
		races.put("releaseOfALostReaderSlotsReaderReturns", this::releaseOfALostReaderSlotsReaderReturns);
		Race.explore(Cases.count(40, 500), races);
	}

	private void readerNeverJoinsAReaderSlotThatIsBeingReleased(Race race) {
		SteppedEngine engine = new SteppedEngine();
		engine.hold(READ).releaseUnconfirmed();
		AtomicReference<SteppedEngine.Caller> next = new AtomicReference<>();
		race.thread(engine.timers()::runNextTask);
		race.thread(() -> next.set(engine.ask(READ, WAIT)));
		race.afterwards(() -> {
			engine.settle();
			assertThat(next.get().lease().isHeld()).isTrue();
			next.get().releaseIfAcquired();
			engine.assertNothingIsLeft();
		});
	}

	private void readerThatJoinsALostReaderSlotIsTold(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease first = engine.hold(READ);
		AtomicReference<SteppedEngine.Caller> next = new AtomicReference<>();
		race.thread(() -> engine.timers().asEngine(() -> first.lease().lose(LossCause.FORGOTTEN)));
		race.thread(() -> next.set(engine.ask(READ, WAIT)));
		race.afterwards(() -> {
			engine.settle();
			CallerLease second = next.get().lease();
			assertThat(second.isLive()).as("live without having looked").isEqualTo(second.lease() != first.lease());
			second.releaseUnconfirmed();
			engine.assertNothingIsLeft();
		});
	}

	private void lastTwoReadersFreeTheReaderSlotAndReturn(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease first = engine.hold(READ);
		CallerLease second = engine.hold(READ);
		race.thread(() -> {
			first.releaseUnconfirmed();
			engine.timers().runTasks();
		});
		race.thread(second::releaseUnconfirmed);
		race.afterwards(() -> {
			engine.assertNothingIsLeft();
			assertThat(first.released()).isDone();
			assertThat(second.released()).isDone();
		});
	}

	private void releaseOfALostReaderSlotsReaderReturns(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease reader = engine.hold(READ);
		WatchedLease holder = new WatchedLease(reader);
		race.thread(() -> {
			engine.timers().asEngine(() -> reader.lease().lose(LossCause.FORGOTTEN));
			engine.timers().runTasks();
		});
		race.thread(holder::finishWork);
		race.afterwards(() -> {
			engine.assertEndedOnce(holder);
			engine.assertNothingIsLeft();
			assertThat(reader.released()).isDone();
		});
	}

}
