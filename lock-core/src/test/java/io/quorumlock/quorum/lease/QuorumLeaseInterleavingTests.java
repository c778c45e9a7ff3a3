package io.quorumlock.quorum.lease;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.quorumlock.LossCause;
import io.quorumlock.quorum.engine.EngineAccess;
import io.quorumlock.testing.Race;
import io.quorumlock.testing.SteppedEngine;
import io.quorumlock.testing.WatchedLease;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Several threads end a {@link QuorumLease}, or hand it to the next caller. */
@OpenEnded
@Tag("slow")
class QuorumLeaseInterleavingTests {

	@Test
	void everyInterleavingEndsWell() {
		Map<String, Consumer<Race>> races = new TreeMap<>();
		races.put("threadsThatNoticeTheDeadlineReportOneLoss", this::threadsThatNoticeTheDeadlineReportOneLoss);
		races.put("lossDuringAHandOffReachesTheNextCaller", this::lossDuringAHandOffReachesTheNextCaller);
		races.put("releaseAndTimerAfterTheDeadlineReportOneLoss", this::releaseAndTimerAfterTheDeadlineReportOneLoss);
		Race.explore(Cases.count(40, 500), races);
	}

	private void threadsThatNoticeTheDeadlineReportOneLoss(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS);
		WatchedLease holder = new WatchedLease(lease);
		engine.pause(lease.remaining());
		race.thread(holder::check);
		race.thread(holder::finishWork);
		race.afterwards(() -> {
			engine.assertEndedOnce(holder);
			engine.assertNothingIsLeft();
		});
	}

	private void releaseAndTimerAfterTheDeadlineReportOneLoss(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS);
		WatchedLease holder = new WatchedLease(lease);
		engine.pause(lease.remaining());
		race.thread(() -> engine.timers().asEngine(lease.lease()::expire));
		race.thread(lease::releaseUnconfirmed);
		race.afterwards(() -> {
			engine.assertEndedOnce(holder);
			assertThat(holder.wasLost()).isTrue();
			engine.assertNothingIsLeft();
		});
	}

	private void lossDuringAHandOffReachesTheNextCaller(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS);
		WatchedLease holder = new WatchedLease(lease);
		SteppedEngine.Caller next = engine.ask();
		race.thread(() -> engine.timers().asEngine(() -> lease.lease().lose(LossCause.FORGOTTEN)));
		race.thread(lease::releaseUnconfirmed);
		race.afterwards(() -> {
			engine.assertEndedOnce(holder);
			// The next caller must be told without asking its lease
			boolean handedOn = next.lease().lease() == lease.lease();
			assertThat(EngineAccess.queued(engine.engine())).isEqualTo(handedOn ? 0 : 1);
			assertThat(next.lease().isHeld()).isEqualTo(!handedOn);
			assertThat(lease.released()).isDone();
			next.releaseIfAcquired();
			engine.assertNothingIsLeft();
		});
	}

}
