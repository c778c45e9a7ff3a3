package io.quorumlock.time;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Records that an {@link Error} has interrupted a change to the state of an engine, and
 * runs the steps that then stop the engine for good.
 * <p>
 * An error such as an {@link OutOfMemoryError} can strike between any two statements.
 * Nothing can tell afterwards which timers, requests or callers were lost, so the engine
 * must not go on. It stops talking to the store, which the protocol tolerates at any
 * point, as it tolerates a frozen process. Code that catches an error while the state is
 * intact, as after a call of a listener, does not report it here.
 * <p>
 * This class is thread-safe. Reporting needs no memory.
 */
public final class EngineBreakdown {

	/** For timers that pass errors on to a test. It ignores all reports and steps. */
	public static final EngineBreakdown NEVER = new EngineBreakdown(() -> false);

	private static final Logger logger = Loggers.get(EngineBreakdown.class);

	private final BooleanSupplier wakeEngine;

	private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();

	private final Queue<Runnable> timerSteps = new ConcurrentLinkedQueue<>();

	/** The steps of the calls that are under way, which run last and in any order. */
	private final Set<Runnable> calls = ConcurrentHashMap.newKeySet();

	private final Runnable runSteps = this::runAll;

	private volatile @Nullable Throwable cause;

	/**
	 * Creates the record of an engine that works.
	 * @param wakeEngine makes the engine thread call {@link #runSteps()}, and returns
	 * {@code false} if that thread has ended
	 */
	public EngineBreakdown(BooleanSupplier wakeEngine) {
		this.wakeEngine = wakeEngine;
	}

	/** Reports an error that may have left the state half changed. Never throws. */
	public void report(Throwable error) {
		if (this != NEVER && this.cause == null) {
			this.cause = error;
			wake();
		}
	}

	/** Returns whether the engine has broken down. */
	public boolean hasOccurred() {
		return this.cause != null;
	}

	/** Returns the first error that was reported, or {@code null} if there is none. */
	public @Nullable Throwable cause() {
		return this.cause;
	}

	/**
	 * Says what has happened and what to do, or returns {@code null} if the engine works.
	 */
	public @Nullable String describe() {
		Throwable error = this.cause;
		return (error == null) ? null : "the lock engine of this instance has stopped after an error ("
				+ error.getClass().getSimpleName() + "), which its log shows. Restart the instance";
	}

	/**
	 * Adds a step that the engine thread runs after the breakdown, even if that has
	 * already occurred. The step is repeated if it runs out of memory.
	 */
	public void onBreakdown(Runnable step) {
		if (this != NEVER) {
			this.steps.add(step);
			wake();
		}
	}

	/**
	 * Adds such a step that sets timers. It runs again if the engine thread ends later,
	 * and so loses them.
	 */
	public void onBreakdownSetTimers(Runnable step) {
		if (this != NEVER) {
			this.timerSteps.add(step);
			onBreakdown(step);
		}
	}

	/** Makes the steps that set timers due again. */
	void timersWereLost() {
		MemoryRetry.run(() -> this.steps.addAll(this.timerSteps));
	}

	/** Adds such a step for a call, for as long as the result of the call is open. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void onBreakdownBefore(CompletableFuture<?> result, Runnable step) {
		if (this != NEVER && !result.isDone()) {
			this.calls.add(step);
			result.whenComplete((value, failure) -> this.calls.remove(step));
			wake();
		}
	}

	/** Asks the engine thread to run the steps, if the engine has broken down. */
	public void wake() {
		try {
			if (hasOccurred() && !this.wakeEngine.getAsBoolean()) {
				runAll();
			}
		}
		catch (Error ex) {
			// The steps run after the next task, or when the next call is refused
		}
	}

	/** Runs the steps that are due. The engine thread calls this after each task. */
	public void runSteps() {
		if (hasOccurred()) {
			MemoryRetry.run(this.runSteps);
		}
	}

	private void runAll() {
		for (Runnable step = this.steps.peek(); step != null; step = this.steps.peek()) {
			run(step);
			this.steps.remove(step);
		}
		for (Runnable step : this.calls) {
			run(step);
			this.calls.remove(step);
		}
	}

	private static void run(Runnable step) {
		try {
			step.run();
		}
		catch (OutOfMemoryError | InternalError ex) {
			throw ex;
		}
		catch (RuntimeException | Error ex) {
			logger.debug("A step that stops the lock engine has met its damaged state", ex);
		}
	}

}
