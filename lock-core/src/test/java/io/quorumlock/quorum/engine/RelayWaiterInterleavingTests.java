package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.testing.Race;
import io.quorumlock.testing.SteppedEngine;
import io.quorumlock.testing.SteppedTimers;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.time.Waits;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Callers of a {@link RelayWaiter} begin to wait while their results arrive. No timer
 * fires, so a break in the relay is a deadlock. The callers wait without a limit, which
 * would hide such a break, and which Lincheck cannot model.
 */
@OpenEnded
@Tag("slow")
class RelayWaiterInterleavingTests {

	@Test
	void everyInterleavingEndsWell() {
		Map<String, Consumer<Race>> races = new TreeMap<>();
		races.put("everyCallerIsWoken", this::everyCallerIsWoken);
		Race.explore(Cases.count(40, 500), races);
	}

	private void everyCallerIsWoken(Race race) {
		SteppedTimers timers = new SteppedTimers();
		RelayWaiter waiter = new RelayWaiter(RelayWaiterTests.answersOf(timers), 1, (woken, time) -> {
			Waits.join(woken);
			return true;
		});
		LeaseRequest lock = SteppedEngine.ORDERS;
		CompletableFuture<AcquireResult> first = new CompletableFuture<>();
		CompletableFuture<AcquireResult> second = new CompletableFuture<>();
		race.thread(() -> waiter.await(lock, Duration.ZERO, () -> first));
		race.thread(() -> waiter.await(lock, Duration.ZERO, () -> second));
		race.thread(() -> {
			timers.asEngine(() -> {
				first.complete(new AcquireResult.Closed());
				second.complete(new AcquireResult.Closed());
			});
			timers.runTasks();
		});
	}

}
