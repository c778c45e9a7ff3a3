package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedNode;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.ManualTicker;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.time.CallbackPool;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.EngineLoop;
import io.quorumlock.time.Entropy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for callers on real threads, whose engine is blocked or meets an error. */
class UnwellEngineTests {

	private static final LeaseRequest ORDERS = LeaseRequest.of("orders");

	private final ManualTicker ticker = new ManualTicker();

	private final EngineLoop loop = new EngineLoop();

	private final SimulatedNode node = new SimulatedNode(new SimulatedClock(new World(1), 1, 0));

	private final CallbackPool callbacks = new CallbackPool(DaemonThreads.named("callback"));

	private final QuorumLockManager locks = new QuorumLockManager(List.of(new Connection()),
			PatientSettings.of("test", "one", 1), this.ticker, this.loop, Entropy.system(), this.callbacks);

	@BeforeEach
	void letTheNodeVote() {
		onEngineThread(() -> {
			this.node.letVote();
			return true;
		});
	}

	@AfterEach
	void close() {
		this.loop.close();
		this.callbacks.shutdown();
	}

	@Test
	@Tag("gate")
	void noWaitOutlastsItsLimitWhileTheEngineIsBlockedAndALateGrantIsReleased() throws Exception {

		QuorumSettings quick = QuorumSettings.defaults("test", "one", 1).withStoreTimeout(Duration.ZERO);

		QuorumLockManager manager = new QuorumLockManager(List.of(new Connection()), quick, this.ticker, this.loop,
				Entropy.system(), this.callbacks);
		Lease held = manager.acquire(LeaseRequest.of("held"));
		Lease ending = manager.acquire(LeaseRequest.of("ending"));
		CompletableFuture<Void> unblocked = new CompletableFuture<>();
		this.loop.execute(unblocked::join);
		CompletableFuture<?> acquire = onThread(() -> manager.acquire(ORDERS.withWaitTime(Duration.ofMillis(1))));
		CompletableFuture<?> read = onThread(() -> held.checkpoint("step").read());
		CompletableFuture<?> extend = onThread(() -> held.extend(null, null));
		CompletableFuture<?> close = onThread(() -> {
			ending.close();
			return "returned";
		});
		this.ticker.advance(Duration.ofSeconds(1));
		for (CompletableFuture<?> call : List.of(acquire, read)) {
			assertThatExceptionOfType(ExecutionException.class).isThrownBy(call::get)
				.havingCause()
				.isInstanceOf(QuorumUnavailableException.class)
				.withMessageContaining("Take a thread dump");
		}
		assertThat(extend.get()).isEqualTo(false);
		assertThat(close.get()).isEqualTo("returned");
		unblocked.complete(null);
		Await.until("only the held lock is left", () -> onEngineThread(() -> List.copyOf(this.node.assigned())),
				List.of("test/held")::equals);
		assertThat(held.isHeld()).isTrue();
		assertThat(this.loop.breakdown().hasOccurred()).isFalse();
	}

	@Test
	void errorsOfTheApplicationLeaveTheEngineAtWork() throws Exception {
		this.locks.engine().monitor().listen((event) -> {
			throw new OutOfMemoryError("of a listener");
		});
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(() -> this.locks.execute(ORDERS, (lease) -> {
			throw new OutOfMemoryError("of the work");
		})).withMessage("of the work");
		CallerLease lost = (CallerLease) this.locks.acquire(ORDERS);
		CompletableFuture<Void> told = new CompletableFuture<>();
		lost.onLost(() -> {
			told.complete(null);
			throw new OutOfMemoryError("of a callback");
		});
		lost.simulateLoss();
		told.get();
		assertThat(this.locks.execute(ORDERS, Lease::isHeld)).isTrue();
		assertThat(this.loop.breakdown().hasOccurred()).isFalse();
	}

	@Test
	void breakdownEndsAllWaitsAndLeavesHeldLeasesTheirTime() throws Exception {
		Lease held = this.locks.acquire(ORDERS);
		CompletableFuture<?> blocking = onThread(() -> this.locks.acquire(ORDERS));
		CompletableFuture<?> async = this.locks.acquireAsync(ORDERS).toCompletableFuture();
		try (RecordedLog log = new RecordedLog(LockLog.class.getName())) {
			this.loop.execute(() -> {
				throw new OutOfMemoryError("of the engine");
			});
			for (CompletableFuture<?> call : List.of(blocking, async)) {
				assertThatExceptionOfType(ExecutionException.class).isThrownBy(call::get)
					.havingCause()
					.isInstanceOf(QuorumUnavailableException.class)
					.withMessageContaining("has stopped after an error (OutOfMemoryError)");
			}
			Await.until("the error is logged", log::warnings,
					(lines) -> lines.stream().anyMatch((line) -> line.startsWith("The lock engine has stopped")));
		}
		assertThat(this.locks.health().toCompletableFuture().get().hasQuorum()).isFalse();
		assertThat(held.isHeld()).isTrue();
		this.ticker.advance(TestTimeouts.LEASE_TIME);
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(held::ensureHeld)
			.withMessageContaining("has stopped after an error");
		this.locks.close();
	}

	/** Makes a call on a thread of its own, and returns when that thread waits. */
	private static CompletableFuture<?> onThread(Callable<?> call) {
		CompletableFuture<Object> result = new CompletableFuture<>();
		Thread thread = DaemonThreads.thread(() -> {
			try {
				result.complete(call.call());
			}
			catch (Exception ex) {
				result.completeExceptionally(ex);
			}
		}, "caller");
		thread.start();
		Await.until("the caller waits", () -> thread.getState() == Thread.State.TIMED_WAITING);
		return result;
	}

	private <T> T onEngineThread(Supplier<T> task) {
		return CompletableFuture.supplyAsync(task, this.loop::execute).join();
	}

	private final class Connection implements LeaseNode {

		@Override
		public String name() {
			return "node";
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			List<Operation> sent = List.copyOf(operations);
			UnwellEngineTests.this.loop
				.execute(() -> result.accept(new BatchResult.Answered(UnwellEngineTests.this.node.run(sent, 1))));
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
			// The callers of one instance need no messages
		}

	}

}
