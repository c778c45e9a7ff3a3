package io.quorumlock.spring.schedule.item;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.LockException;
import io.quorumlock.LockName;
import io.quorumlock.job.internal.RunScope;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.polling.PollEvent;
import io.quorumlock.spring.schedule.polling.RunResult;
import io.quorumlock.spring.schedule.polling.SkipLog;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.run.RunDecision;
import io.quorumlock.spring.schedule.scheduler.TaskCall;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.ItemRecord;
import io.quorumlock.spring.schedule.stored.ItemStep;
import io.quorumlock.spring.schedule.stored.JobView;
import org.jspecify.annotations.Nullable;

import org.springframework.core.task.TaskDecorator;
import org.springframework.util.ReflectionUtils;

/**
 * One call by the scheduler of a method that passes items to {@code forEach}.
 * <p>
 * The constructor takes the job's control locks and lets a {@link RoundOpener} open a
 * round if one is due. It then joins the latest round. The control locks ensure that only
 * one instance opens a round, and they are released before the method runs. Each call of
 * {@code forEach} then passes its items to the {@link ItemQueue}.
 * <p>
 * If there is no round to join, the method still runs, but its items are dropped. The
 * {@link JobPoller} calls the method again once a round is possible. Only the scheduler's
 * thread uses this class, and blocks while the round is opened.
 */
final class RoundCall {

	private final Supplier<JobStore> store;

	private final JobPoller poller;

	private final JobState job;

	private final ItemQueue queue;

	private final TaskCall taskCall;

	/**
	 * The round that this call has joined, or {@code null} if there is none, for example
	 * because the job is paused or the store has not answered.
	 */
	private final @Nullable ItemRound round;

	private final @Nullable RunScope scope;

	private @Nullable LockException refusal;

	private int refusals;

	private boolean offered;

	/** The actions that each item has been passed with. */
	private final Map<LockName, List<Action>> passed = new HashMap<>();

	RoundCall(Supplier<JobStore> store, JobPoller poller, ItemQueue queue, TaskCall taskCall) {
		this.store = store;
		this.poller = poller;
		this.job = poller.job();
		this.queue = queue;
		this.taskCall = taskCall;
		// A full heap must not come between the join and the promise of its end
		taskCall.onEnd(this::end);
		this.round = join();
		this.scope = (this.round != null) ? new RunScope(this.round.run()) : null;
	}

	private void end(@Nullable Throwable failure) {
		if (this.scope != null) {
			this.scope.close();
		}
		if (this.round != null) {
			this.queue.endCall(this.round, failure);
			this.poller.on(PollEvent.ROUND_CHANGED);
		}
	}

	private @Nullable ItemRound join() {
		TaskCallReason reason = this.taskCall.reason();
		RunDecision decision = new RunDecision(this.store, this.poller, reason);
		RoundOpener opener = new RoundOpener(this.job, decision);
		this.poller.begin();
		try {
			this.store.get().await(this.job.origin().register());
			if (reason == TaskCallReason.OPERATOR) {
				this.store.get().await(this.job.pauses().refresh());
			}
			if (decision.isHeldBack()) {
				return null;
			}
			JobView view = this.store.get().await(this.job.repository().underControlLocks(opener::openIfDue));
			HistoryEntry entry = view.newerFormat().isEmpty() ? opener.latestRound(view) : null;
			// A catch-up does not join a round that is over. Spring's own calls do,
			// because they may bring other items
			if (entry == null || (reason == TaskCallReason.CATCH_UP && entry.duration() != null)) {
				SkipLog.skipped(this.job, SkipLog.NOT_DUE);
				return null;
			}
			TaskHandle handle = this.taskCall.handle();
			return this.queue.beginCall(entry, view,
					(reason == TaskCallReason.OPERATOR) ? this.job.pauses().current() : null,
					(failure) -> handle.execute(() -> ReflectionUtils.rethrowRuntimeException(failure)));
		}
		catch (LockException ex) {
			decision.refused(ex);
			this.refusal = ex;
			return null;
		}
	}

	/**
	 * Passes items to the queue.
	 * @param site a digest of the place in the code that has called {@code forEach}
	 * @param work the work for each item
	 * @param action the application's action, from which that work was made
	 */
	void offer(String site, Map<LockName, Runnable> work, Object action, int threads) {
		this.offered = true;
		ItemRound joined = this.round;
		if (joined == null) {
			return;
		}
		joined.sites().add(site);
		TaskDecorator decorator = this.taskCall.handle().decorator();
		Action added = new Action(site, action);
		IdentityHashMap<Action, Boolean> sameAsAdded = new IdentityHashMap<>();
		Map<LockName, ItemStep> steps = new LinkedHashMap<>();
		work.forEach((item, task) -> {
			List<Action> former = this.passed.computeIfAbsent(item, (first) -> new ArrayList<>(1));
			// An item that is passed again with the same action runs only once, because
			// the pages of a query may overlap
			if (former.stream().anyMatch((other) -> sameAsAdded.computeIfAbsent(other, added::isSameAs))) {
				return;
			}
			if (former.size() == ItemRecord.MAX_STEPS) {
				refuse(item.toString(), new IllegalStateException("The item was passed with more than "
						+ ItemRecord.MAX_STEPS + " different actions in one call. Do those steps in one action"));
				return;
			}
			int repetition = (int) former.stream().filter((other) -> other.site().equals(site)).count();
			steps.put(item, new ItemStep(new ItemStep.Id(former.size(), site, repetition), decorated(decorator, task)));
			former.add(added);
		});
		this.queue.offer(joined, steps, threads);
		this.poller.on(PollEvent.ROUND_CHANGED);
	}

	/** Has the outcome of the round reported once all items have a result. */
	void reportTo(RunResult result) {
		if (this.round != null) {
			this.queue.reportTo(this.round, result);
		}
		else if (this.refusal != null) {
			result.failed(this.refusal);
		}
		else {
			result.didNotRun("no round could be opened. Try again later");
		}
	}

	boolean hasNoForEach() {
		return !this.offered;
	}

	void refuse(String item, RuntimeException refusal) {
		if (this.round != null) {
			this.queue.refuse(this.round, ++this.refusals, item, refusal);
		}
	}

	/**
	 * Applies the scheduler's decorator to the work for an item. The item fails if the
	 * work throws, even if the decorator catches the exception, and also if the decorator
	 * does not run the work.
	 */
	private static Runnable decorated(TaskDecorator decorator, Runnable task) {
		AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
		AtomicBoolean succeeded = new AtomicBoolean();
		Runnable decorated = decorator.decorate(() -> {
			try {
				task.run();
				succeeded.set(true);
			}
			catch (Throwable ex) {
				failure.set(ex);
				throw ex;
			}
		});
		return () -> {
			succeeded.set(false);
			failure.set(null);
			decorated.run();
			if (!succeeded.get()) {
				ReflectionUtils.rethrowRuntimeException(Objects.requireNonNullElseGet(failure.get(),
						() -> new IllegalStateException(
								"The TaskDecorator did not run the item on the calling thread. Make the scheduler's "
										+ "TaskDecorator run each task before it returns")));
			}
		};
	}

	private record Action(String site, Object action) {

		/**
		 * Whether another action does the same. A lambda is a new object each time it is
		 * evaluated, so this compares its class and the values that it has captured.
		 */
		boolean isSameAs(Action other) {
			Class<?> type = this.action.getClass();
			if (this.action == other.action || type != other.action.getClass()) {
				return this.action == other.action;
			}
			return Stream.of(type.getDeclaredFields())
				.allMatch((field) -> field.trySetAccessible() && Objects.equals(
						ReflectionUtils.getField(field, this.action), ReflectionUtils.getField(field, other.action)));
		}

	}

}
