package io.quorumlock.quorum.engine;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.quorumlock.Checkpoint;
import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedNode;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testing.SteppedEngine;
import io.quorumlock.testing.Tokens;
import io.quorumlock.testkit.Await;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.ExecutorTimers;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

class QuorumLockManagerTests {

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42");

	private volatile Thread loopThread;

	private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor((task) -> {
		Thread thread = new Thread(task, "loop");
		this.loopThread = thread;
		return thread;
	});

	private final ExecutorService callbacks = Executors.newCachedThreadPool();

	private final ExecutorTimers timers = new ExecutorTimers(this.loop,
			() -> Thread.currentThread() == this.loopThread);

	private final List<DirectNode> nodes = IntStream.range(0, 3).mapToObj(DirectNode::new).toList();

	private final QuorumLockManager manager = manager("one");

	private final QuorumLockManager other = manager("two");

	@AfterEach
	void close() {
		this.manager.close(Duration.ZERO);
		this.other.close(Duration.ZERO);
		this.loop.shutdownNow();
		this.callbacks.shutdownNow();
	}

	@Test
	void tryAcquireIsEmptyWhileAnotherHolds() throws Exception {
		try (Lease lease = this.manager.acquire(ORDER)) {
			assertThat(lease.isHeld()).isTrue();
			assertThat(this.other.tryAcquire(ORDER)).isEmpty();
		}
		assertThat(this.other.tryAcquire(ORDER)).isPresent();
	}

	@Test
	void acquireThrowsWhenTheWaitIsOver() throws Exception {
		this.manager.acquire(ORDER);
		assertThatExceptionOfType(LockNotAcquiredException.class)
			.isThrownBy(() -> this.other.acquire(ORDER.withWaitTime(Duration.ofMillis(30))))
			.withMessageContaining("orders/42")
			.satisfies((ex) -> assertThat(ex.getHolder()).contains("one"));
	}

	@Test
	void checkpointThatAHolderHasReadIsReadByLaterOnesAlthoughItReachedOneNodeOnly() throws Exception {
		Duration day = Duration.ofDays(1);
		try (Lease lease = this.manager.acquire(ORDER)) {
			lease.checkpoint("page").save("1", day);
			this.nodes.get(1).reachable = false;
			this.nodes.get(2).reachable = false;
			assertThatExceptionOfType(QuorumUnavailableException.class)
				.isThrownBy(() -> lease.checkpoint("page").save("2", day));
			this.nodes.get(1).reachable = true;
			this.nodes.get(2).reachable = true;
		}
		try (Lease lease = this.other.acquire(ORDER)) {
			assertThat(lease.checkpoint("page").read().map(Checkpoint.Saved::text)).contains("2");
		}
		this.nodes.get(0).reachable = false;
		try (Lease lease = this.manager.acquire(ORDER)) {
			assertThat(lease.checkpoint("page").read().map(Checkpoint.Saved::text)).contains("2");
		}
	}

	@Test
	void tooFewNodesAreNamedWithTheirVotes() {
		this.nodes.get(0).reachable = false;
		this.nodes.get(2).reachable = false;
		assertThatExceptionOfType(QuorumUnavailableException.class).isThrownBy(() -> this.manager.tryAcquire(ORDER))
			.withMessageContaining("needs 2 of 3 votes")
			.withMessageContaining("node-0=UNREACHABLE (cut)");
	}

	@Test
	void threadThatMustNotBlockIsRefusedAndToldWhatToDo() {
		AtomicReference<Exception> refusal = new AtomicReference<>();
		Mono.fromCallable(() -> this.manager.acquire(ORDER))
			.subscribeOn(Schedulers.parallel())
			.onErrorComplete((ex) -> refusal.compareAndSet(null, (Exception) ex))
			.block();
		assertThat(refusal.get()).isInstanceOf(IllegalStateException.class)
			.hasMessageContaining("orders/42")
			.hasMessageContaining("parallel-")
			.hasMessageContaining("acquireAsync")
			.hasMessageContaining("boundedElastic");
		Mono<Lease> elastic = Mono.fromCallable(() -> this.manager.acquire(ORDER));
		assertThat(elastic.subscribeOn(Schedulers.boundedElastic()).block().isHeld()).isTrue();
	}

	@Test
	void onlyTheFirstFailureWithoutAQuorumHasAStackTrace() throws Exception {
		assertThat(failWithoutQuorum().getStackTrace()).isNotEmpty();
		assertThat(failWithoutQuorum().getStackTrace()).isEmpty();
		this.manager.acquire(ORDER).close();
		assertThat(failWithoutQuorum().getStackTrace()).isNotEmpty();
	}

	private QuorumUnavailableException failWithoutQuorum() {
		this.nodes.get(0).reachable = false;
		this.nodes.get(2).reachable = false;
		try {
			return catchThrowableOfType(QuorumUnavailableException.class, () -> this.manager.tryAcquire(ORDER));
		}
		finally {
			this.nodes.forEach((node) -> node.reachable = true);
		}
	}

	@Test
	void executeReleasesAndReturnsTheResult() throws Exception {
		String result = this.manager.execute(ORDER, (lease) -> "done " + this.other.tryAcquire(ORDER).isPresent());
		assertThat(result).isEqualTo("done false");
		assertThat(this.other.tryAcquire(ORDER)).isPresent();
	}

	@Test
	void nestedExecuteOfTheSameLockSharesTheLease() throws Exception {
		boolean[] inner = new boolean[2];
		FencingToken token = this.manager.execute(ORDER, (outer) -> {
			inner[0] = this.manager.execute(ORDER, (again) -> again == outer);
			inner[1] = this.other.tryAcquire(ORDER).isEmpty();
			return outer.fencingToken();
		});
		assertThat(inner).containsExactly(true, true);
		Lease next = this.other.acquire(ORDER);
		assertThat(next.fencingToken()).isGreaterThan(token);
		next.close();
	}

	@Test
	void nestedExecuteKeepsTheLockIfTheOuterInvocationEndsMeanwhile() throws Exception {
		SharedLease outer = QuorumLockManager.internalsOf(this.manager).share(this.manager.acquire(ORDER));
		boolean held = outer.run(() -> this.manager.execute(ORDER, (lease) -> {
			outer.leave().toCompletableFuture().join();
			return lease.isHeld();
		}));
		assertThat(held).isTrue();
		assertThat(outer.lease().isHeld()).isFalse();
		Lease next = outer.run(() -> this.manager.execute(ORDER, (lease) -> lease));
		assertThat(next.fencingToken()).isGreaterThan(outer.lease().fencingToken());
	}

	@Test
	void executePassesOnTheExceptionOfTheBody() throws Exception {
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> this.manager.execute(ORDER, (lease) -> {
			throw new IOException("body");
		})).withMessage("body");
		assertThat(this.other.tryAcquire(ORDER)).isPresent();
	}

	@Test
	void executeDiscardsTheResultOfALostLease() {
		assertThatExceptionOfType(LeaseLostException.class)
			.isThrownBy(() -> this.manager.execute(ORDER.withMaxHold(Duration.ofMillis(1)), (lease) -> {
				CountDownLatch lost = new CountDownLatch(1);
				lease.onLost(lost::countDown);
				lost.await();
				return "result";
			}));
	}

	@Test
	void executeAsyncHoldsUntilTheStageIsComplete() throws Exception {
		CompletableFuture<String> body = new CompletableFuture<>();
		CountDownLatch running = new CountDownLatch(1);
		CompletableFuture<String> result = this.manager.executeAsync(ORDER, (lease) -> {
			running.countDown();
			return body;
		}).toCompletableFuture();
		running.await();
		assertThat(this.other.tryAcquire(ORDER)).isEmpty();
		body.complete("done");
		assertThat(result.get()).isEqualTo("done");
		assertThat(this.other.tryAcquire(ORDER)).isPresent();
	}

	@Test
	void executeAsyncWithinExecuteIsNotReentrant() throws Exception {
		CompletableFuture<Lease> later = this.manager.execute(ORDER, (outer) -> {
			assertNotAcquired(leaseOfAsyncAction(ORDER.withWaitTime(Duration.ZERO)));
			return leaseOfAsyncAction(ORDER.withWaitTime(Duration.ofHours(1)));
		});
		assertThat(later.get().lock()).isEqualTo(ORDER.lock());
	}

	@Test
	void executeAsyncWithinExecuteAsyncIsNotReentrant() {
		CompletableFuture<Lease> outer = this.manager
			.executeAsync(ORDER, (lease) -> leaseOfAsyncAction(ORDER.withWaitTime(Duration.ZERO)))
			.toCompletableFuture();
		assertNotAcquired(outer);
	}

	@Test
	void executeWithinExecuteAsyncIsNotReentrant() throws Exception {
		this.manager.executeAsync(ORDER, (outer) -> {
			assertThatExceptionOfType(LockNotAcquiredException.class)
				.isThrownBy(() -> this.manager.execute(ORDER.withWaitTime(Duration.ZERO), (inner) -> inner));
			return CompletableFuture.completedFuture(outer);
		}).toCompletableFuture().get();
	}

	@Test
	void leaseOfExecuteAsyncIsNotTheCurrentLease() throws Exception {
		this.manager.executeAsync(ORDER, (lease) -> {
			assertThat(lease.isHeld()).isTrue();
			assertThat(Lease.current().isHeld()).isFalse();
			return CompletableFuture.completedFuture(lease);
		}).toCompletableFuture().get();
	}

	@Test
	void actionOfExecuteAsyncMayRunOnTheCallingThreadIfTheLockIsGrantedAtOnce() {
		SteppedEngine stepped = new SteppedEngine();
		stepped.hold(ORDER.withRetain(Duration.ofSeconds(1))).close();
		// A callback executor that is always faster than the caller
		Executor prompt = (task) -> CompletableFuture.runAsync(task, this.callbacks).join();
		QuorumLockManager quick = new QuorumLockManager(stepped.engine(), prompt,
				new RelayWaiter(RelayWaiterTests.answersOf(stepped.timers())), LockPolicy.NONE);
		assertThat(quick.executeAsync(ORDER, (lease) -> CompletableFuture.completedFuture(Thread.currentThread())))
			.isCompletedWithValue(Thread.currentThread());
	}

	private CompletableFuture<Lease> leaseOfAsyncAction(LeaseRequest request) {
		return this.manager.executeAsync(request, CompletableFuture::completedFuture).toCompletableFuture();
	}

	private static void assertNotAcquired(CompletableFuture<Lease> call) {
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(call::get)
			.withCauseInstanceOf(LockNotAcquiredException.class);
	}

	@Test
	void executeAsyncReleasesWhenTheBodyFails() {
		CompletableFuture<String> result = this.manager.<String>executeAsync(ORDER, (lease) -> {
			throw new IllegalStateException("body");
		}).toCompletableFuture();
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(result::get).withMessageContaining("body");
		assertThat(this.other.tryAcquireAsync(ORDER).toCompletableFuture().join()).isPresent();
	}

	@Test
	void stagesCompleteOffTheThreadThatRenews() throws Exception {
		CompletableFuture<Thread> thread = new CompletableFuture<>();
		this.manager.acquireAsync(ORDER).whenComplete((lease, failure) -> thread.complete(Thread.currentThread()));
		assertThat(thread.get()).isNotEqualTo(this.loopThread);
	}

	@Test
	void cancelledStageLeavesNothingHeld() throws Exception {
		Lease lease = this.manager.acquire(ORDER);
		CompletableFuture<Lease> waiting = this.other.acquireAsync(ORDER).toCompletableFuture();
		endWait(() -> waiting.cancel(false));
		lease.close();
		assertThat(this.manager.acquire(ORDER).isHeld()).isTrue();
	}

	@Test
	void stageThatTheCallerCompletesLeavesNothingHeld() throws Exception {
		Lease lease = this.manager.acquire(ORDER);
		CompletableFuture<Lease> waiting = this.other.acquireAsync(ORDER).toCompletableFuture();
		endWait(() -> waiting.completeExceptionally(new TimeoutException()));
		lease.close();
		assertThat(this.manager.acquire(ORDER).isHeld()).isTrue();
	}

	@Test
	void executeAsyncThatIsCancelledWhileItWaitsLeavesNothingHeld() throws Exception {
		Lease lease = this.manager.acquire(ORDER);
		CompletableFuture<String> waiting = this.other.executeAsync(ORDER, (own) -> new CompletableFuture<String>())
			.toCompletableFuture();
		endWait(() -> waiting.cancel(false));
		lease.close();
		assertThat(this.manager.acquire(ORDER).isHeld()).isTrue();
	}

	@Test
	void executeAsyncThatIsCancelledKeepsTheLockUntilItsWorkHasEnded() throws Exception {
		CompletableFuture<String> work = new CompletableFuture<>();
		CountDownLatch running = new CountDownLatch(1);
		CompletableFuture<String> result = this.manager.executeAsync(ORDER, (lease) -> {
			running.countDown();
			return work;
		}).toCompletableFuture();
		running.await();
		result.cancel(true);
		assertThat(this.other.tryAcquire(ORDER)).isEmpty();
		work.complete("done");
		assertThat(this.other.acquire(ORDER).isHeld()).isTrue();
	}

	@Test
	void interruptedWaitLeavesNothingHeld() throws Exception {
		Lease lease = this.manager.acquire(ORDER);
		CompletableFuture<Throwable> thrown = new CompletableFuture<>();
		Thread waiter = new Thread(() -> {
			try {
				this.other.acquire(ORDER);
			}
			catch (InterruptedException ex) {
				thrown.complete(ex);
			}
		});
		waiter.start();
		endWait(waiter::interrupt);
		assertThat(thrown.get()).isInstanceOf(InterruptedException.class);
		lease.close();
		assertThat(this.manager.acquire(ORDER).isHeld()).isTrue();
	}

	@Test
	void waitingOnTheThreadThatRenewsIsRefused() {
		CompletableFuture<?> result = CompletableFuture.runAsync(
				() -> assertThatIllegalStateException().isThrownBy(() -> this.manager.tryAcquire(ORDER)), this.loop);
		result.join();
	}

	@Test
	void closedManagerRefusesRequestsAndKeepsHeldLocks() throws Exception {
		Lease lease = this.manager.acquire(ORDER);
		this.manager.close(Duration.ZERO);
		assertThat(lease.isHeld()).isTrue();
		assertThat(this.other.tryAcquire(ORDER)).isEmpty();
		lease.close();
		assertThat(this.other.acquire(ORDER).isHeld()).isTrue();
		assertThatIllegalStateException().isThrownBy(() -> this.manager.acquire(ORDER));
	}

	@Test
	void leaseTimeThatCannotBeRenewedInTimeIsRefused() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.manager.acquire(ORDER.withLeaseTime(Duration.ofMillis(100))))
			.withMessageContaining("'leaseTime' is 100ms");
	}

	@Test
	void quorumBelowTheMajorityIsRefused() {
		QuorumSettings settings = QuorumSettings.defaults("test", "one", 1);
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new QuorumLockManager(this.nodes, settings, Ticker.system(), this.timers,
					Entropy.system(), this.callbacks))
			.withMessageContaining("at least 2");
	}

	@Test
	void healthCountsTheNodesThatAnswer() throws Exception {
		this.nodes.get(1).reachable = false;
		assertThat(this.manager.health().toCompletableFuture().get()).satisfies((health) -> {
			assertThat(health.voting()).isEqualTo(2);
			assertThat(health.hasQuorum()).isTrue();
			assertThat(health.nodes().get(1).detail()).isEqualTo("cut");
		});
	}

	/**
	 * Waiters that are granted the lock, give up and run out of time at the same moment.
	 */
	@Test
	void threadsOfTwoInstancesTakeTurnsHoweverTheirWaitsEnd() throws Exception {
		AtomicInteger inside = new AtomicInteger();
		AtomicLong lastToken = new AtomicLong();
		List<CompletableFuture<Integer>> threads = IntStream.range(0, 8)
			.mapToObj((number) -> CompletableFuture.supplyAsync(
					() -> fight((number % 2 == 0) ? this.manager : this.other, number, inside, lastToken),
					this.callbacks))
			.toList();
		int held = 0;
		for (CompletableFuture<Integer> thread : threads) {
			held += thread.get();
		}
		assertThat(held).isPositive();
		try (Lease lease = this.manager.acquire(ORDER)) {
			assertThat(lease.fencingToken().value()).isGreaterThan(lastToken.get());
		}
		Await.until("no caller is queued", () -> queued(this.manager) + queued(this.other) == 0);
	}

	private static int fight(QuorumLockManager own, int number, AtomicInteger inside, AtomicLong lastToken) {
		SplittableRandom random = new SplittableRandom(number);
		int held = 0;
		for (int i = 0; i < 400; i++) {
			Duration wait = Duration.ofNanos(random.nextInt(4) * (long) random.nextInt(1_000_000));
			CompletableFuture<Lease> asked = own.acquireAsync(ORDER.withWaitTime(wait)).toCompletableFuture();
			if (random.nextInt(5) == 0) {
				asked.cancel(false);
			}
			Lease lease = asked.exceptionally((failure) -> null).handle((value, failure) -> value).join();
			if (lease != null) {
				held++;
				assertThat(inside.incrementAndGet()).isOne();
				assertThat(lease.fencingToken().value())
					.isGreaterThan(lastToken.getAndSet(lease.fencingToken().value()));
				inside.decrementAndGet();
				lease.close();
			}
		}
		return held;
	}

	/** Ends the wait of the other instance, and requires that its engine stops asking. */
	private void endWait(Runnable end) {
		Await.until("the other instance waits", () -> queued(this.other), (seen) -> seen > 0);
		end.run();
		Await.until("it waits no longer", () -> queued(this.other), (seen) -> seen == 0);
	}

	private int queued(QuorumLockManager own) {
		return CompletableFuture.supplyAsync(() -> EngineAccess.queued(own.engine()), this.loop).join();
	}

	private QuorumLockManager manager(String instance) {
		return new QuorumLockManager(this.nodes, PatientSettings.of("test", instance, 2), Ticker.system(), this.timers,
				Entropy.system(), this.callbacks);
	}

	private final class DirectNode implements LeaseNode {

		private final int index;

		private final SimulatedNode node;

		private volatile boolean reachable = true;

		DirectNode(int index) {
			this.index = index;
			long wallOffset = Tokens.now() - SimulatedClock.EPOCH_MICROS;
			this.node = new SimulatedNode(new SimulatedClock(new World(index), 1, wallOffset));
			this.node.letVote();
		}

		@Override
		public String name() {
			return "node-" + this.index;
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			QuorumLockManagerTests.this.timers.execute(() -> result.accept(this.reachable
					? new BatchResult.Answered(this.node.run(operations, 1)) : new Answer.Unanswered("cut")));
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
			// It sends no messages
		}

	}

}
