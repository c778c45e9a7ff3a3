package io.quorumlock.spring.schedule.repository;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.stored.ItemRecord;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.PauseScope;
import io.quorumlock.spring.schedule.stored.RoundProgress;
import io.quorumlock.spring.schedule.timing.DynamicJobName;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.time.Futures;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the store keeps about one job: its runs, its pause, its schedule and
 * its items. The repository knows under which {@link JobKeys} these values are saved, so
 * that its callers see each value only once.
 * <p>
 * The <em>queries</em> take no lock, and their answers may be outdated. To change the
 * runs, get a {@link RunRepository}. No method blocks. Thread-safe.
 */
public final class JobStateRepository {

	private final Supplier<JobStore> store;

	private final TimeSource time;

	private final JobPauses pauses;

	private final JobRetention retention;

	/** The job from which the keys follow, or {@code null} if they never change. */
	private @Nullable JobDefinition job;

	private @Nullable String lockName;

	private volatile JobKeys keys;

	/** When this instance began to use the keys, by the monotonic clock. */
	private volatile long keysSince;

	/** Whether the schedule was last seen so old that all values have to be renewed. */
	private volatile boolean aged;

	public JobStateRepository(JobDefinition job, JobLock lock, Supplier<JobStore> store, TimeSource time) {
		this.job = job;
		this.store = store;
		this.time = time;
		this.retention = JobRetention.OF_METHOD;
		this.keys = JobKeys.of(job, null);
		this.keysSince = time.nanos();
		LockName known = lock.lock();
		String name = (lock.name() == null && known != null) ? known.name() : lock.name();
		this.pauses = new JobPauses(this, job.name(), PauseScope.of((name != null) ? name : job.explicitName()));
	}

	public JobStateRepository(DynamicJobName job, Supplier<JobStore> store, TimeSource time) {
		this.store = store;
		this.time = time;
		this.retention = JobRetention.OF_DYNAMIC_JOB;
		this.keys = JobKeys.of(job);
		this.keysSince = time.nanos();
		this.pauses = new JobPauses(this, job.name(), PauseScope.of(null));
	}

	/** Returns the name under which the store knows the job. */
	public String id() {
		return this.keys.id();
	}

	/**
	 * Makes the name of the job's lock its id, unless the job has an explicit name.
	 * @param lockName the name, or {@code null} if the job has no lock name to itself
	 */
	public synchronized void identifyBy(@Nullable String lockName) {
		if (this.job != null) {
			this.lockName = lockName;
			JobKeys changed = JobKeys.of(this.job, lockName);
			if (!changed.equals(this.keys)) {
				this.keysSince = this.time.nanos();
				this.keys = changed;
			}
		}
	}

	/**
	 * Changes to the keys that an instance would use if it started with other schedules.
	 */
	public synchronized void follow(JobDefinition rescheduled) {
		if (this.job != null) {
			this.job = rescheduled;
			identifyBy(this.lockName);
		}
	}

	public JobPauses pauses() {
		return this.pauses;
	}

	JobKeys keys() {
		return this.keys;
	}

	private Duration keysAge() {
		return Duration.ofNanos(this.time.nanos() - this.keysSince);
	}

	JobRetention retention() {
		return this.retention;
	}

	JobStore store() {
		return this.store.get();
	}

	Instant now() {
		return this.time.now();
	}

	/** Opens the runs for the holder of the job's lock or role. */
	public RunRepository under(Lease lease) {
		return new RunRepository(store(), this.keys, keysAge(), this.retention, (key) -> lease);
	}

	/**
	 * Does some work on the rounds of a job with items, while holding its control locks.
	 */
	public <T> CompletableFuture<T> underControlLocks(Function<RunRepository, CompletableFuture<T>> work) {
		JobKeys where = this.keys;
		return store().locked(where.control(),
				(leases) -> work.apply(new RunRepository(store(), where, keysAge(), this.retention, leases)));
	}

	/** Queries the runs that are saved with the job's lock or role. */
	public CompletableFuture<Sighting> queryRuns(LockName lock) {
		return query((key) -> lock);
	}

	/** Queries the rounds of a job with items, which are saved with its control locks. */
	public CompletableFuture<Sighting> queryRounds() {
		return query(LockName::ofJob);
	}

	private CompletableFuture<Sighting> query(Function<String, LockName> locks) {
		return StoredRuns.read(this.keys, keysAge(), (key, valueKey) -> store().query(locks.apply(key), valueKey))
			.thenApply((stored) -> new Sighting(stored.view(), stored.isUncopied(), stored.historyAge()));
	}

	public CompletableFuture<Optional<RoundProgress>> queryProgress() {
		return store().query(LockName.ofJob(this.keys.controlOfId()), RoundProgress.KEY)
			.thenApply((saved) -> saved.map((value) -> RoundProgress.read(value.text())));
	}

	/** Queries the saved value of an {@link ItemRecord}. */
	public CompletableFuture<Optional<Checkpoint.Saved>> queryItem(LockName item) {
		return Futures.all(this.keys.runs(), (key) -> store().query(item, key))
			.thenApply(LatestValueSelector::latestRun);
	}

	/**
	 * Reads the saved value of an {@link ItemRecord} as the holder of the item's lock.
	 */
	public CompletableFuture<Optional<Checkpoint.Saved>> readItem(Lease item) {
		return Futures.all(this.keys.runs(), (key) -> item.checkpoint(key).readAsync())
			.thenApply(LatestValueSelector::latestRun);
	}

	public CompletableFuture<?> saveItem(Lease item, ItemRecord last, Duration retention) {
		String text = last.text();
		return Futures.all(this.keys.runs(), (key) -> item.checkpoint(key).saveAsync(text, retention));
	}

	/**
	 * Reads the pause and the schedule as the holder of the control locks, which copies
	 * them to the nodes that lack them.
	 */
	public CompletableFuture<?> spreadControlValues() {
		List<String> control = this.keys.control();
		return store().locked(control, (leases) -> CompletableFuture.allOf(this.pauses.readAsHolder(leases),
				Futures.all(control, (key) -> leases.apply(key).checkpoint(ScheduleRecorder.KEY).readAsync())));
	}

	/** Notes the age of the saved schedule, which tells when to renew all values. */
	void sawSchedule(Duration age) {
		this.aged = needsRenewal(age);
	}

	/** Returns whether {@link #renewControlValues} should be called. */
	public boolean isAged() {
		return this.aged;
	}

	/** Returns whether a value of this age has to be saved again, so that it stays. */
	public boolean needsRenewal(Duration age) {
		return this.retention.needsRenewal(age);
	}

	/**
	 * Saves the pause and the schedule again. The schedule comes last, because its age
	 * shows all instances that this has been done.
	 * @return completes with {@code false} if another instance has come first
	 */
	public CompletableFuture<Boolean> renewControlValues() {
		return store().locked(this.keys.control(), (leases) -> {
			Checkpoint schedule = leases.apply(this.keys.controlOfId()).checkpoint(ScheduleRecorder.KEY);
			return schedule.readAsync()
				.toCompletableFuture()
				.thenCompose((saved) -> saved.filter((found) -> needsRenewal(found.age()))
					.map((found) -> this.pauses.renew(leases)
						.thenCompose((done) -> schedule.saveAsync(ScheduleRecorder.renewed(found.text()),
								this.retention.ofRuns()))
						.thenApply((done) -> true))
					.orElseGet(() -> CompletableFuture.completedFuture(false)));
		}).whenComplete((isRenewed, failure) -> this.aged = false);
	}

	/**
	 * The answer to a query for the runs.
	 *
	 * @param isUncopied whether the last run is missing under one of the job's keys
	 * @param historyAge the time since the history was saved, or {@code null} if there is
	 * no history
	 */
	public record Sighting(JobView view, boolean isUncopied, @Nullable Duration historyAge) {
	}

}
