package io.quorumlock.verification.soak;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.verification.soak.Observation.Kind;

import org.springframework.core.env.Environment;

/** Does the work of each holder in an instance, and prints what the holder sees. */
@RealTime
class SoakWitness {

	private static final Duration RETENTION = Duration.ofDays(7);

	private static final Duration BETWEEN_SAVES = Duration.ofMillis(500);

	private final String instance;

	SoakWitness(Environment environment) {
		this.instance = environment.getRequiredProperty("lock.instance-id");
	}

	static void pauseUntil(long time) {
		while (System.nanoTime() < time && !Thread.currentThread().isInterrupted()) {
			LockSupport.parkNanos(time - System.nanoTime());
		}
	}

	/**
	 * Reads and saves the checkpoint of a lease once, and then again and again until a
	 * time has come or the lease is lost.
	 */
	void hold(String lock, Lease lease, long askedAt, long until) {
		report(Kind.GRANTED, lock, lease.fencingToken().value(), askedAt, "");
		try {
			advance(lock, lease);
			while (System.nanoTime() < until) {
				pauseUntil(Math.min(until, System.nanoTime() + BETWEEN_SAVES.toNanos()));
				advance(lock, lease);
			}
		}
		catch (LeaseLostException ex) {
			report(Kind.LOST, lock, lease.fencingToken().value(), 0, ex.toString());
		}
	}

	/**
	 * Saves the time of the monotonic clock. It is above all that was saved before, even
	 * if the read has returned an old value.
	 */
	private void advance(String lock, Lease lease) {
		long token = lease.fencingToken().value();
		Checkpoint checkpoint = lease.checkpoint("progress");
		attempt(Kind.READ_FAILED, lock, token, () -> report(Kind.READ, lock, token,
				checkpoint.read().map((saved) -> Long.parseLong(saved.text())).orElse(Observation.NOTHING), ""));
		attempt(Kind.SAVE_FAILED, lock, token, () -> {
			long value = System.nanoTime();
			checkpoint.save(Long.toString(value), RETENTION);
			report(Kind.SAVED, lock, token, value, "");
		});
		reportHeld(lock, lease);
	}

	private void attempt(Kind failure, String lock, long token, Runnable step) {
		try {
			step.run();
		}
		catch (LeaseLostException ex) {
			throw ex;
		}
		catch (RuntimeException ex) {
			report(failure, lock, token, 0, ex.toString());
		}
	}

	/** Reads the clock first, so the lease was certainly held at the reported time. */
	private synchronized void reportHeld(String lock, Lease lease) {
		long time = System.nanoTime();
		lease.ensureHeld();
		print(new Observation(time, this.instance, Kind.HELD, lock, lease.fencingToken().value(), 0, ""));
	}

	/** Prints an observation. The times of an instance's lines never fall. */
	synchronized void report(Kind kind, String lock, long token, long value, String note) {
		print(new Observation(System.nanoTime(), this.instance, kind, lock, token, value, note));
	}

	private static void print(Observation observation) {
		System.out.println(observation.toLine());
	}

}
