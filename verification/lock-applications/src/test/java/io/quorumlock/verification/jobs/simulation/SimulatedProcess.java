package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import io.micrometer.core.instrument.Timer;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.World;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Timers;

/**
 * The JVM of one instance, with its clocks, timers and threads. It can be stalled, as by
 * a long garbage collection, and killed.
 */
final class SimulatedProcess implements TimeSource, Entropy {

	private static final String ENGINE = "lock-watchdog";

	/** A thread needs up to this long to wake, which varies the order of the threads. */
	private static final long LONGEST_WAKING_NANOS = 500_000;

	private final String name;

	private final World world;

	private final Turns turns;

	private final SimulatedClock clock;

	private final SplittableRandom random;

	private final List<Runnable> postponed = new ArrayList<>();

	private int stalls;

	private boolean dead;

	SimulatedProcess(String name, World world, Turns turns, Duration clockAhead) {
		this.name = name;
		this.world = world;
		this.turns = turns;
		this.clock = new SimulatedClock(world, 1, clockAhead.toNanos() / 1000);
		this.random = world.random().split();
	}

	String name() {
		return this.name;
	}

	@Override
	public long nanos() {
		return this.clock.nanos();
	}

	@Override
	public long wallMicros() {
		return this.clock.wallMicros();
	}

	@Override
	public Entropy entropy() {
		return this;
	}

	@Override
	public String id() {
		return HexFormat.of().toHexDigits(this.random.nextLong()) + HexFormat.of().toHexDigits(this.random.nextLong());
	}

	@Override
	public double fraction() {
		return this.random.nextDouble();
	}

	@Override
	public Timers.Timer schedule(Duration delay, Runnable task) {
		return later(TimeUnit.NANOSECONDS.convert(delay), "lock-timer", false, task);
	}

	@Override
	public void start(String prefix, Runnable task) {
		later(this.random.nextLong(LONGEST_WAKING_NANOS), prefix, true, task);
	}

	/** Returns the thread of the engine, which runs its tasks in order. */
	Timers engineThread() {
		return new Timers() {

			@Override
			public void execute(Runnable task) {
				schedule(0, task);
			}

			@Override
			public Timer schedule(long delayNanos, Runnable task) {
				return SimulatedProcess.this.later(delayNanos, ENGINE, false, task);
			}

			@Override
			public boolean inThread() {
				SimulatedThread.Activity activity = SimulatedThread.currentActivity();
				return activity != null && activity.process == SimulatedProcess.this && activity.thread.equals(ENGINE);
			}

		};
	}

	private Timers.Timer later(long delayNanos, String thread, boolean mayBlock, Runnable task) {
		this.turns.requireTurn();
		AtomicBoolean cancelled = new AtomicBoolean();
		World.Event event = this.world.schedule(Math.min(delayNanos, Long.MAX_VALUE / 2), () -> unlessStalled(() -> {
			if (!cancelled.get() && !this.dead) {
				run(new SimulatedThread.Activity(this, thread, mayBlock), task);
			}
		}));
		return () -> {
			cancelled.set(true);
			event.cancel();
		};
	}

	private void run(SimulatedThread.Activity activity, Runnable task) {
		SimulatedThread thread = (SimulatedThread) Thread.currentThread();
		thread.activity = activity;
		try {
			task.run();
		}
		catch (RuntimeException | Error ex) {
			if (!this.dead) {
				throw ex;
			}
		}
		finally {
			thread.activity = null;
			Thread.interrupted();
		}
	}

	/** Lets a blocked task go on. In a dead process, it only unwinds its stack. */
	void resume(Runnable resumption) {
		this.world.schedule(this.dead ? 0 : this.random.nextLong(LONGEST_WAKING_NANOS),
				() -> unlessStalled(resumption));
	}

	private void unlessStalled(Runnable action) {
		if (isStalled()) {
			this.postponed.add(action);
		}
		else {
			action.run();
		}
	}

	/** Blocks the calling task, as {@link Object#wait(long)} would. */
	boolean await(BooleanSupplier condition, long timeoutNanos) throws InterruptedException {
		this.turns.await(condition, timeoutNanos, true);
		if (Thread.interrupted()) {
			throw new InterruptedException();
		}
		return condition.getAsBoolean();
	}

	/** Runs nothing for a while, during which the clocks go on. */
	void stall(Duration time) {
		this.stalls++;
		this.world.schedule(time.toNanos(), () -> {
			this.stalls--;
			catchUp();
		});
	}

	/** Sets the wall clock forward. */
	void setClockAhead(Duration time) {
		this.clock.step(time.toNanos() / 1000);
	}

	boolean isStalled() {
		return this.stalls > 0 && !this.dead;
	}

	private void catchUp() {
		this.postponed.forEach((action) -> this.world.schedule(0, () -> unlessStalled(action)));
		this.postponed.clear();
	}

	void kill() {
		this.dead = true;
		catchUp();
	}

	boolean isDead() {
		return this.dead;
	}

	void requireAlive() {
		if (this.dead) {
			throw new Killed();
		}
	}

	/** Unwinds the threads of a dead process, which can no longer affect anything. */
	static final class Killed extends Error {

		private static final long serialVersionUID = 1;

		Killed() {
			super("The process was killed", null, false, false);
		}

	}

}
