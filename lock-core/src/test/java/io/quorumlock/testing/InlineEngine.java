package io.quorumlock.testing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

import io.quorumlock.LockOrderPolicy;
import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.EngineAssembly;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.engine.LockPolicy;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;

/**
 * The real engine, on the thread of whoever calls, with a node that grants everything at
 * once. Callers therefore compete only within this engine.
 */
public final class InlineEngine implements AutoCloseable {

	private final ScheduledThreadPoolExecutor later = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("later"),
			new ThreadPoolExecutor.DiscardPolicy());

	private final InlineTimers timers = new InlineTimers();

	private final AtomicLong requests = new AtomicLong();

	private final LockEngine engine;

	public InlineEngine() {
		this.later.setRemoveOnCancelPolicy(true);
		this.engine = new EngineAssembly(List.of(new ConsentingNode()), PatientSettings.of("test", "one", 1),
				Ticker.system(), this.timers, Entropy.system(), Runnable::run)
			.engine();
	}

	public LockEngine engine() {
		return this.engine;
	}

	/** Creates a lock manager on this engine that knows no order yet. */
	public QuorumLockManager manager(LockOrderPolicy order) {
		return new QuorumLockManager(this.engine, Runnable::run, (lock, wait, start) -> start.get().get(),
				LockPolicy.NONE.withOrder(order));
	}

	/** Returns how many operations on locks the node has received. */
	public long requests() {
		return this.requests.get();
	}

	@Override
	public void close() {
		this.later.shutdownNow();
	}

	private final class ConsentingNode implements LeaseNode {

		@Override
		public String name() {
			return "node";
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> result) {
			List<Answer> answers = new ArrayList<>(operations.size());
			for (Operation operation : operations) {
				answers.add(answer(operation));
			}
			InlineEngine.this.timers.execute(() -> result.accept(new BatchResult.Answered(answers)));
		}

		private Answer answer(Operation operation) {
			if (operation instanceof Operation.QueryStatus) {
				return new Answer.VotingStatus(1, 1, 0, 0, QuarantineCause.NEW);
			}
			boolean asks = operation instanceof Operation.Acquire || operation instanceof Operation.Regrant;
			if (asks || operation instanceof Operation.Release || operation instanceof Operation.QueryOwner) {
				InlineEngine.this.requests.incrementAndGet();
			}
			return asks ? new Answer.Granted() : new Answer.Ok();
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
			// It sends no messages
		}

	}

	private final class InlineTimers implements Timers {

		private final ReentrantLock lock = new ReentrantLock();

		private final Queue<Runnable> tasks = new ArrayDeque<>();

		@Override
		public void execute(Runnable task) {
			this.lock.lock();
			try {
				this.tasks.add(task);
				while (this.lock.getHoldCount() == 1 && !this.tasks.isEmpty()) {
					this.tasks.remove().run();
				}
			}
			finally {
				this.lock.unlock();
			}
		}

		@Override
		public Timer schedule(long delayNanos, Runnable task) {
			Future<?> due = InlineEngine.this.later.schedule(() -> execute(task), delayNanos, TimeUnit.NANOSECONDS);
			return () -> due.cancel(false);
		}

		@Override
		public boolean inThread() {
			return this.lock.isHeldByCurrentThread();
		}

	}

}
