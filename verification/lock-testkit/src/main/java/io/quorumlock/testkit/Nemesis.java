package io.quorumlock.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * One run of a chaos test on real processes. {@code -Dminutes} says how long it lasts,
 * and {@code -Dseed} repeats the faults of another run, though not its timing.
 */
public final class Nemesis {

	private final long seed = Long.getLong("seed", ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));

	private final Duration length;

	private final CountDownLatch over = new CountDownLatch(1);

	private int targets;

	public Nemesis(Duration usualLength) {
		Long minutes = Long.getLong("minutes");
		this.length = (minutes != null) ? Duration.ofMinutes(minutes) : usualLength;
	}

	public long seed() {
		return this.seed;
	}

	public Duration length() {
		return this.length;
	}

	/**
	 * The chances of one more target, which do not depend on the timing of the others.
	 */
	public Dice dice() {
		return new Dice(new Random(this.seed + this.targets++), this.over);
	}

	/**
	 * Runs each cause of faults on a thread of its own, until the time is over and all
	 * have ended.
	 */
	public void strike(List<Callable<Void>> causes) throws InterruptedException, ExecutionException {
		ExecutorService executor = Executors.newFixedThreadPool(causes.size());
		try {
			List<Future<Void>> ends = causes.stream().map(executor::submit).toList();
			this.over.await(this.length.toMillis(), TimeUnit.MILLISECONDS);
			this.over.countDown();
			for (Future<Void> end : ends) {
				end.get(TestTimeouts.MILLIS, TimeUnit.MILLISECONDS);
			}
		}
		catch (TimeoutException ex) {
			throw new AssertionError("A cause of faults did not end, with " + this, ex);
		}
		finally {
			executor.shutdownNow();
		}
	}

	@Override
	public String toString() {
		return "seed " + this.seed + " for " + this.length;
	}

	public record Dice(Random random, CountDownLatch over) {

		/**
		 * Waits for a random number of milliseconds, and returns whether the run goes on.
		 */
		public boolean await(long min, long max) throws InterruptedException {
			return !this.over.await(this.random.nextLong(min, max), TimeUnit.MILLISECONDS);
		}

		public <T> List<T> shuffled(List<T> elements) {
			List<T> shuffled = new ArrayList<>(elements);
			Collections.shuffle(shuffled, this.random);
			return shuffled;
		}

	}

}
