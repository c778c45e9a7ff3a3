package com.example.bank;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.job.JobName;
import io.quorumlock.job.Jobs;
import io.quorumlock.job.ScheduledJob;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.TestTimeouts;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronTrigger;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the work as an item of a job or as the task of a job, on another thread. Each
 * branch has a job of its own, so that the test decides where an item runs. The jobs
 * share their locks.
 */
@EnableScheduling
class ScheduledWay {

	private final Jobs jobs;

	private final String job;

	private final JdbcTemplate store;

	private final QuorumLockManager locks;

	private final Map<String, Runnable> items = new ConcurrentHashMap<>();

	ScheduledWay(Jobs jobs, @Value("${bank.branch}") String job, JdbcTemplate store, QuorumLockManager locks) {
		this.locks = locks;
		this.store = store;
		this.jobs = jobs;
		this.job = job;
	}

	@LockWay("`Jobs.forEach` in a scheduled run")
	public void runJob(String key, Runnable work) {
		CompletableFuture<Void> begin = new CompletableFuture<>();
		CompletableFuture<Void> outcome = begin.thenRun(work);
		// If the library repeats the item, the work does not run again
		this.items.put(key, () -> begin.complete(null));
		try {
			this.jobs.runAndWait(this.job, TestTimeouts.LIMIT);
		}
		finally {
			this.items.remove(key);
		}
		outcome.join();
	}

	@LockWay("`Jobs.schedule`")
	public void runTask(String key, Runnable work) {
		CompletableFuture<Void> begin = new CompletableFuture<>();
		CompletableFuture<Void> outcome = begin.thenRun(work);
		ScheduledJob task = this.jobs.schedule("task", key, new CronTrigger("0 0 0 30 2 *"), () -> {
			begin.complete(null);
			Lease lease = Lease.current();
			if (isExpired(key, lease)) {
				this.locks.engine()
					.monitor()
					.forceRelease(lease.lock(), lease.fencingToken())
					.toCompletableFuture()
					.join();
			}
		});
		try {
			this.jobs.runAndWait(task.name(), TestTimeouts.LIMIT);
		}
		catch (LeaseLostException ex) {
			// The work had ended before the loss was noticed, so its own outcome counts
			assertThat(outcome).isDone();
		}
		finally {
			task.cancel();
		}
		outcome.join();
	}

	@JobName("${bank.branch}")
	@Scheduled(cron = Scheduled.CRON_DISABLED)
	public void depositAll() {
		this.jobs.forEach("item", List.copyOf(this.items.keySet()), (key) -> {
			this.items.get(key).run();
			if (isExpired(key, Lease.current())) {
				Lease.current().close();
			}
		});
	}

	/**
	 * Tells whether a thawed holder has to give up its lease. The library would otherwise
	 * try to record the work until the lease time of the tests is over.
	 */
	private boolean isExpired(String key, Lease lease) {
		return this.store
			.queryForList("select name from lock_name where name like ? and token = ? and session_id <> 'expired'",
					String.class, "%" + key + "%", lease.fencingToken().value())
			.isEmpty();
	}

}
