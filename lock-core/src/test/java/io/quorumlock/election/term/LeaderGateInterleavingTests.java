package io.quorumlock.election.term;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.quorumlock.Lease;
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

/** Work passes a {@link LeaderGate} while the term ends. */
@OpenEnded
@Tag("slow")
class LeaderGateInterleavingTests {

	@Test
	void everyInterleavingEndsWell() {
		Map<String, Consumer<Race>> races = new TreeMap<>();
		races.put("closedGateReportsIdleAndOnlyAfterAllWork", this::closedGateReportsIdleAndOnlyAfterAllWork);
		races.put("workThatEntersDuringTheCancellationIsTold", this::workThatEntersDuringTheCancellationIsTold);
		races.put("lossOfTheTermIsNeverReportedAsRelease", this::lossOfTheTermIsNeverReportedAsRelease);
		Race.explore(Cases.count(40, 500), races);
	}

	private void closedGateReportsIdleAndOnlyAfterAllWork(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS);
		AtomicBoolean drained = new AtomicBoolean();
		AtomicBoolean workedTooLate = new AtomicBoolean();
		LeaderGate gate = new LeaderGate(lease, Runnable::run, () -> drained.set(true));
		gate.open();
		race.thread(() -> {
			try (Lease work = gate.enter()) {
				workedTooLate.set(work != null && drained.get());
			}
		});
		race.thread(() -> {
			gate.close();
			if (gate.inFlight() == 0) {
				drained.set(true);
			}
		});
		race.afterwards(() -> {
			assertThat(workedTooLate).isFalse();
			assertThat(drained).isTrue();
			assertThat(gate.inFlight()).isZero();
		});
	}

	private void workThatEntersDuringTheCancellationIsTold(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS);
		LeaderGate gate = new LeaderGate(lease, Runnable::run, () -> {
		});
		gate.open();
		AtomicInteger untold = new AtomicInteger();
		race.thread(() -> {
			Lease work = gate.enter();
			if (work != null) {
				untold.incrementAndGet();
				work.onLost(untold::decrementAndGet);
			}
		});
		race.thread(gate::cancelWork);
		race.afterwards(() -> assertThat(untold).hasValue(0));
	}

	private void lossOfTheTermIsNeverReportedAsRelease(Race race) {
		SteppedEngine engine = new SteppedEngine();
		CallerLease lease = engine.hold(SteppedEngine.ORDERS);
		LeaderGate gate = new LeaderGate(lease, Runnable::run, () -> {
		});
		gate.open();
		lease.onLost(gate::cancelWork);
		WatchedLease work = new WatchedLease(gate.enter());
		race.thread(() -> {
			lease.lease().lose(LossCause.FORGOTTEN);
			work.check();
			engine.runCallbacks();
		});
		race.thread(work::finishWork);
		race.afterwards(() -> {
			engine.settle();
			work.assertOneEnd();
		});
	}

}
