package io.quorumlock.spring.schedule;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.quorumlock.Lease;
import io.quorumlock.spring.time.Futures;

/**
 * Reads and saves the last run and the history of a job. The caller must hold the job's
 * lock or, for a job with items, its control locks.
 *
 * @param leases returns the lease with which the texts of a key are saved
 */
record JobLedger(List<String> keys, Function<String, Lease> leases) {

	CompletableFuture<JobView> read() {
		return JobView.read(this.keys, (key, text) -> this.leases.apply(key).checkpoint(text).readAsync());
	}

	CompletableFuture<?> save(SavedRun run) {
		return Futures.all(this.keys,
				(key) -> this.leases.apply(key).checkpoint(key).saveAsync(run.text(), SavedRun.RETENTION));
	}

	/**
	 * Saves the history, unless a newer version of the library has saved it in a format
	 * that this version does not know.
	 */
	CompletableFuture<?> save(RunHistory history) {
		String text = history.text();
		return Futures.all(history.isOfNewerVersion() ? List.<String>of() : this.keys,
				(key) -> this.leases.apply(key).checkpoint(RunHistory.key(key)).saveAsync(text, SavedRun.RETENTION));
	}

}
