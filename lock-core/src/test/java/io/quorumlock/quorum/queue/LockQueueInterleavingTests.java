package io.quorumlock.quorum.queue;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.testing.Race;
import io.quorumlock.testing.SteppedEngine;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Callers enter and leave a {@link LockQueue} while its lock changes hands. */
@OpenEnded
@Tag("slow")
class LockQueueInterleavingTests {

	private static final Duration RETAIN = Duration.ofMillis(77);

	@Test
	void everyInterleavingEndsWell() {
		Map<String, Consumer<Race>> races = new TreeMap<>();
		races.put("callerThatArrivesDuringTheReleaseIsServed", this::callerThatArrivesDuringTheReleaseIsServed);
		races.put("callerThatArrivesAsTheRetentionEndsIsServed", this::callerThatArrivesAsTheRetentionEndsIsServed);
		races.put("callerThatGivesUpDuringTheHandOffBlocksNobody", this::callerThatGivesUpDuringTheHandOffBlocksNobody);
		races.put("callerThatGivesUpDuringTheGrantBlocksNobody", this::callerThatGivesUpDuringTheGrantBlocksNobody);
		Race.explore(Cases.count(40, 500), races);
	}

	private void callerThatArrivesDuringTheReleaseIsServed(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS);
		AtomicReference<SteppedEngine.Caller> next = new AtomicReference<>();
		race.thread(lease::releaseUnconfirmed);
		race.thread(() -> next.set(engine.ask()));
		race.afterwards(() -> {
			engine.settle();
			assertThat(EngineAccess.queued(engine.engine())).isOne();
			assertThat(next.get().lease().isHeld()).isTrue();
			assertThat(next.get().lease().token()).isGreaterThan(lease.token());
			next.get().releaseIfAcquired();
			engine.assertNothingIsLeft();
		});
	}

	private void callerThatArrivesAsTheRetentionEndsIsServed(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS.withRetain(RETAIN));
		lease.releaseUnconfirmed();
		Runnable timer = engine.timers().setFor(RETAIN).get(0);
		engine.pause(RETAIN);
		AtomicReference<SteppedEngine.Caller> next = new AtomicReference<>();
		race.thread(() -> engine.timers().asEngine(timer));
		race.thread(() -> next.set(engine.ask()));
		race.afterwards(() -> {
			engine.settle();
			assertThat(EngineAccess.queued(engine.engine())).isOne();
			assertThat(next.get().lease().isHeld()).isTrue();
			assertThat(next.get().lease().token()).isGreaterThan(lease.token());
			next.get().releaseIfAcquired();
			engine.assertNothingIsLeft();
		});
	}

	private void callerThatGivesUpDuringTheHandOffBlocksNobody(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS);
		SteppedEngine.Caller leaving = engine.ask();
		SteppedEngine.Caller next = engine.ask();
		race.thread(lease::releaseUnconfirmed);
		race.thread(leaving.giveUp()::run);
		race.afterwards(() -> {
			engine.settle();
			assertThat(leaving.results().size() + next.results().size()).as("holders").isOne();
			leaving.releaseIfAcquired();
			engine.settle();
			next.lease().releaseUnconfirmed();
			engine.assertNothingIsLeft();
		});
	}

	private void callerThatGivesUpDuringTheGrantBlocksNobody(Race race) {
		SteppedEngine engine = new SteppedEngine();
		engine.hold(SteppedEngine.ORDERS).releaseUnconfirmed();
		engine.settle();
		// With an open session and a fresh token, the first answer is the grant
		engine.pause(Duration.ofMillis(1));
		SteppedEngine.Caller leaving = engine.ask();
		SteppedEngine.Caller next = engine.ask();
		engine.timers().runTasks();
		race.thread(engine::deliverAnswers);
		race.thread(leaving.giveUp()::run);
		race.afterwards(() -> {
			engine.settle();
			assertThat(leaving.results().size() + next.results().size()).as("holders").isOne();
			leaving.releaseIfAcquired();
			engine.settle();
			next.lease().releaseUnconfirmed();
			engine.assertNothingIsLeft();
		});
	}

}
