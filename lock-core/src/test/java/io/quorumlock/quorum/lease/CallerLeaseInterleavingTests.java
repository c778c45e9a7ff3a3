package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.quorumlock.LossCause;
import io.quorumlock.testing.Race;
import io.quorumlock.testing.SteppedEngine;
import io.quorumlock.testing.WatchedLease;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The holder of a {@link CallerLease} races with the engine thread. */
@OpenEnded
@Tag("slow")
class CallerLeaseInterleavingTests {

	private static final Duration MAX_HOLD = Duration.ofSeconds(77);

	@Test
	void everyInterleavingEndsWell() {
		Map<String, Consumer<Race>> races = new TreeMap<>();
		races.put("lossIsNeverReportedAsRelease", this::lossIsNeverReportedAsRelease);
		races.put("lockIsFreeAfterItsLostLeaseWasReleased", this::lockIsFreeAfterItsLostLeaseWasReleased);
		races.put("maxHoldSparesTheNextCaller", this::maxHoldSparesTheNextCaller);
		races.put("extensionLeavesNoTimerAfterTheRelease", this::extensionLeavesNoTimerAfterTheRelease);
		races.put("forcedReleaseSparesTheNextCaller", this::forcedReleaseSparesTheNextCaller);
		Race.explore(Cases.count(40, 500), races);
	}

	private void lossIsNeverReportedAsRelease(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS);
		WatchedLease holder = new WatchedLease(lease);
		race.thread(() -> engine.timers().asEngine(() -> lease.lease().lose(LossCause.FORGOTTEN)));
		race.thread(holder::finishWork);
		race.afterwards(() -> {
			engine.assertEndedOnce(holder);
			engine.assertNothingIsLeft();
		});
	}

	private void lockIsFreeAfterItsLostLeaseWasReleased(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS);
		AtomicReference<SteppedEngine.Caller> again = new AtomicReference<>();
		race.thread(() -> engine.timers().asEngine(() -> lease.lease().lose(LossCause.FORGOTTEN)));
		race.thread(() -> {
			lease.releaseUnconfirmed();
			again.set(engine.ask(SteppedEngine.ORDERS, Duration.ZERO));
		});
		race.afterwards(() -> {
			engine.settle();
			assertThat(again.get().lease().isHeld()).isTrue();
		});
	}

	private void maxHoldSparesTheNextCaller(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS.withMaxHold(MAX_HOLD));
		WatchedLease holder = new WatchedLease(lease);
		SteppedEngine.Caller next = engine.ask();
		Runnable timer = engine.timers().setFor(MAX_HOLD).get(0);
		race.thread(() -> engine.timers().asEngine(timer));
		race.thread(holder::finishWork);
		race.afterwards(() -> {
			engine.assertEndedOnce(holder);
			assertThat(next.lease().isHeld()).isTrue();
		});
	}

	private void extensionLeavesNoTimerAfterTheRelease(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS);
		race.thread(() -> engine.timers().asEngine(() -> lease.extend(MAX_HOLD, null)));
		race.thread(lease::releaseUnconfirmed);
		race.afterwards(() -> {
			assertThat(engine.timers().setFor(MAX_HOLD)).isEmpty();
			engine.assertNothingIsLeft();
		});
	}

	private void forcedReleaseSparesTheNextCaller(Race race) {
		SteppedEngine engine = new SteppedEngine();
		// The first token stands for all callers of a lease, so take the second
		CallerLease first = engine.hold(SteppedEngine.ORDERS);
		SteppedEngine.Caller second = engine.ask();
		first.releaseUnconfirmed();
		CallerLease lease = second.lease();
		WatchedLease holder = new WatchedLease(lease);
		SteppedEngine.Caller next = engine.ask();
		race.thread(() -> engine.timers()
			.asEngine(() -> engine.engine().monitor().forceRelease(lease.lock(), lease.fencingToken())));
		race.thread(lease::releaseUnconfirmed);
		race.afterwards(() -> {
			engine.assertEndedOnce(holder);
			assertThat(next.lease().isHeld()).isTrue();
		});
	}

}
