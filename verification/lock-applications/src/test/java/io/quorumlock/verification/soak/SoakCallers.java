package io.quorumlock.verification.soak;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.soak.Observation.Kind;

import org.springframework.core.env.Environment;

/**
 * The threads of an instance that take locks. They follow a timetable that all instances
 * share, so the instances ask for a lock at the same moment, and votes are split.
 */
@RealTime
class SoakCallers {

	/** The name of the many locks whose checkpoints only make a copy take a while. */
	static final String ARCHIVE = "archive";

	/** The name of the rarely used locks. */
	static final String ORDER = "order";

	static final int ORDERS = 300;

	/** The name of the locks that the instances take in turn, without competing. */
	private static final String ACCOUNT = "account";

	/**
	 * Each account is taken every eight seconds. A save that one server has missed is
	 * thus read while the next server is being repaired.
	 */
	private static final int ACCOUNTS = 100;

	private static final Duration BETWEEN_ACCOUNTS = Duration.ofMillis(80);

	private static final int IMPORTS = 8;

	private static final Duration IMPORT_PERIOD = Duration.ofSeconds(60);

	private static final int VISITORS = 16;

	private final List<CompletableFuture<Void>> threads = new ArrayList<>();

	private final CountDownLatch stopping = new CountDownLatch(1);

	private final LockManager locks;

	private final SoakWitness witness;

	private final SoakShop.Work work;

	private final String instance;

	SoakCallers(LockManager locks, SoakWitness witness, SoakShop.Work work, Environment environment) {
		this.locks = locks;
		this.witness = witness;
		this.work = work;
		this.instance = environment.getRequiredProperty("lock.instance-id");
		inThread("heartbeat", () -> {
			while (true) {
				witness.report(Kind.ALIVE, "-", 0, 0, "");
				SoakWitness.pauseUntil(System.nanoTime() + Duration.ofMillis(500).toNanos());
			}
		});
	}

	/**
	 * Starts the threads.
	 * @param origin when the timetable begins
	 * @param position which of the instances this is, counted from 0
	 */
	void start(long origin, long seed, int position, int instances) {
		repeat(ACCOUNT, origin, BETWEEN_ACCOUNTS, seed - 1, (time, random) -> {
			if (random.nextInt(instances) == position) {
				long key = (time - origin) / BETWEEN_ACCOUNTS.toNanos() % ACCOUNTS;
				call(ACCOUNT, Long.toString(key), true, LongUnaryOperator.identity());
			}
		});
		repeat(SoakShop.STOCK, origin, Duration.ofMillis(700), seed, (time, random) -> reserve(random.nextInt(2)));
		repeat(ORDER, origin, Duration.ofMillis(400), seed + 1, (time, random) -> order(random));
		// No other instance has a token for this lock, and nobody competes for its votes
		repeat("own", origin, Duration.ofSeconds(3), seed + 2, (time, random) -> call("own", this.instance, true,
				(grantedAt) -> time + Duration.ofMillis(2500).toNanos()));
		for (int number = 0; number < IMPORTS; number++) {
			String key = Integer.toString(number);
			repeat("import-" + key, origin - IMPORT_PERIOD.toNanos() * number / IMPORTS, IMPORT_PERIOD,
					seed + 3 + number, (time, random) -> runImport(key, time, random));
		}
	}

	void stop() {
		this.stopping.countDown();
		this.threads.forEach(CompletableFuture::join);
	}

	/** Takes each of some locks once, so that its checkpoint is read and saved. */
	void visit(String name, int keys) {
		IntStream.range(0, VISITORS).mapToObj((first) -> inThread("visitor-" + first, () -> {
			for (int key = first; key < keys; key += VISITORS) {
				call(name, Integer.toString(key), true, LongUnaryOperator.identity());
			}
		})).toList().forEach(CompletableFuture::join);
	}

	private void reserve(int key) {
		try {
			this.work.reserve(key, System.nanoTime());
		}
		catch (RuntimeException ex) {
			this.witness.report(Kind.CALL_FAILED, SoakShop.STOCK + "/" + key, 0, 0, ex.toString());
		}
	}

	private void order(SplittableRandom random) {
		int key = random.nextInt(ORDERS);
		call(ORDER, Integer.toString(key), random.nextInt(3) == 0, LongUnaryOperator.identity());
	}

	/**
	 * Holds a lock for up to three lease times, while the other instances wait. All of
	 * them have had their turn before the period ends.
	 */
	private void runImport(String key, long time, SplittableRandom random) {
		long length = Duration.ofSeconds(random.nextInt(15, 45)).toNanos();
		long end = time + IMPORT_PERIOD.minusSeconds(3).toNanos();
		call("import", key, true,
				(grantedAt) -> (this.stopping.getCount() == 0) ? grantedAt : Math.min(grantedAt + length, end));
	}

	/**
	 * Takes a lock, works, and releases it.
	 * @param waits whether the call waits. The wait time is longer than all holders
	 * together need, so such a call has to get the lock
	 * @param until turns the time of the grant into the time of the release
	 */
	private void call(String name, String key, boolean waits, LongUnaryOperator until) {
		String lock = name + "/" + key;
		LeaseRequest request = LeaseRequest.of(name, key);
		long askedAt = System.nanoTime();
		try {
			Optional<Lease> granted = waits ? Optional.of(this.locks.acquire(request))
					: this.locks.tryAcquire(request.withWaitTime(Duration.ZERO));
			if (granted.isEmpty()) {
				this.witness.report(Kind.REFUSED, lock, 0, askedAt, "");
				return;
			}
			try (Lease lease = granted.get()) {
				this.witness.hold(lock, lease, askedAt, until.applyAsLong(System.nanoTime()));
			}
			finally {
				this.witness.report(Kind.RELEASED, lock, 0, 0, "");
			}
		}
		catch (RuntimeException | InterruptedException ex) {
			this.witness.report(Kind.CALL_FAILED, lock, 0, 0, ex.toString());
		}
	}

	/** Takes a turn in each period, and skips the periods that have ended meanwhile. */
	private void repeat(String name, long origin, Duration period, long seed, Turn turn) {
		this.threads.add(inThread(name, () -> {
			long number = 0;
			while (awaitTime(origin + number * period.toNanos())) {
				turn.take(origin + number * period.toNanos(), new SplittableRandom(seed * 1_000_003 + number));
				number = Math.max(number + 1, (System.nanoTime() - origin) / period.toNanos());
			}
		}));
	}

	/** Returns false if the callers are stopped first. */
	private boolean awaitTime(long time) {
		try {
			return !this.stopping.await(time - System.nanoTime(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static CompletableFuture<Void> inThread(String name, Runnable task) {
		return CompletableFuture.runAsync(task, (runnable) -> new Thread(runnable, name).start());
	}

	private interface Turn {

		/**
		 * Makes the calls of one period.
		 * @param time when the period has begun
		 * @param random gives the same numbers on every instance
		 */
		void take(long time, SplittableRandom random);

	}

}
