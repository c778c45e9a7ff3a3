package io.quorumlock.job;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.Trigger;

/**
 * Schedules jobs, spreads the items of a scheduled method over all instances of the
 * application, and pauses, resumes and runs jobs. A job is a {@code @Scheduled} method,
 * or a task that you {@linkplain #schedule(String, Object, Trigger, Runnable) schedule}
 * here, that runs once for all instances. Inject this bean to use it.
 * <p>
 * The methods that take the name of a job accept any of the following:
 * <ul>
 * <li>its {@link JobName}</li>
 * <li>the name of its lock or role, if it has no {@code JobName} and no other job uses
 * that name</li>
 * <li>its class and method, such as {@code com.example.Catalog.refresh}</li>
 * <li>a unique suffix of its class and method, such as {@code Catalog.refresh}</li>
 * <li>the {@linkplain ScheduledJob#name() name} of a job that this instance has
 * scheduled, such as {@code billing@42}</li>
 * </ul>
 * <p>
 * All methods may be called from any thread. Each command to pause, resume or run a job
 * is published as an audit event.
 */
public interface Jobs {

	/**
	 * Schedules a job that has no key, such as a job whose cron expression comes from a
	 * table.
	 * @param name the name of the job and of its lock
	 * @param trigger a {@code CronTrigger} or a {@code PeriodicTrigger}
	 * @param task the work of one run
	 * @return the job, which you can cancel
	 * @see #schedule(String, Object, Trigger, Runnable)
	 */
	default ScheduledJob schedule(String name, Trigger trigger, Runnable task) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement schedule()");
	}

	/**
	 * Schedules a job on this instance. If several instances schedule the same name and
	 * key, one of them runs the task at each scheduled time. The task is not stored, so
	 * each instance has to call this method, also after each start.
	 * <p>
	 * The task runs on the scheduler of {@code @EnableScheduling}, under the lock with
	 * this name and key. It has the protection of a {@code @DistributedLock} method, and
	 * the properties under {@code lock.locks.<name>} apply. Inside the task, you can use
	 * {@code Lease.current()} and {@link ScheduledRun#current()}. Missed runs are caught
	 * up with a single run. You can call this method while the application starts, and
	 * the schedule then begins together with those of the {@code @Scheduled} methods.
	 * <p>
	 * <strong>Scheduling again.</strong> If this instance already has a job with this
	 * name and key, the trigger and the task replace the former ones. The job keeps its
	 * runs and its pause. An equal trigger leaves the schedule as it is, including its
	 * initial delay, so you can pass all your jobs to this method again at an interval.
	 * <p>
	 * <strong>The context.</strong> A run that is caught up or started by hand gets the
	 * context that the {@code TaskDecorator} of a {@code ThreadPoolTaskScheduler} or
	 * {@code SimpleAsyncTaskScheduler} has captured in this call, and never that of the
	 * operator. Scheduling again with an equal trigger keeps the former context. Let the
	 * task set its own context in the following cases:
	 * <ul>
	 * <li>You call this method before Spring has begun to schedule, for example in a
	 * {@code @PostConstruct} method instead of an {@code ApplicationRunner}.</li>
	 * <li>You use virtual threads. Spring's {@code SimpleAsyncTaskScheduler} does not
	 * pass the caller's context to the regular runs of a cron expression or a fixed rate.
	 * If you wrap or extend that scheduler, the other runs do not get it either.</li>
	 * </ul>
	 * <p>
	 * <strong>The state.</strong> This method does not wait for the store. The store
	 * forgets the runs and the pause of the job between 80 and 90 days after the last
	 * instance has stopped scheduling it. If you schedule the job again before that, with
	 * the same trigger, the times in between count as missed.
	 * <p>
	 * With {@code lock.enabled=false} and in observe mode, the task runs on every
	 * instance, and the job cannot be paused or run by hand.
	 * @param name the name of the job and of its lock. It is a tag of meters, so do not
	 * put data into it
	 * @param key what sets this job apart from the others of its name, such as the id of
	 * a tenant: a string, a number, or another value that can be the key of a lock
	 * @param trigger a {@code CronTrigger}, or a {@code PeriodicTrigger} for a fixed rate
	 * or a fixed delay. Other triggers are refused, because their missed times cannot be
	 * computed
	 * @param task the work of one run. It must have finished when it returns
	 * @return the job, which you can cancel
	 * @throws IllegalArgumentException if the name, the key or the trigger cannot be
	 * used, or if a {@code @Scheduled} method has that name or id
	 * @throws IllegalStateException if this instance already has 20,000 scheduled jobs
	 * @throws io.quorumlock.LockPolicyException if {@code lock.policy} refuses the lock
	 */
	default ScheduledJob schedule(String name, Object key, Trigger trigger, Runnable task) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement schedule()");
	}

	/**
	 * Runs an action for each item on one of the instances, with up to four items at a
	 * time on each instance.
	 * @param <T> the type of the items
	 * @param name the lock name. Each item is locked under this name, with the item as
	 * the key
	 * @param items the ids of the items
	 * @param action the work for one item
	 * @see #forEach(String, Collection, int, Consumer)
	 */
	default <T> void forEach(String name, Collection<? extends T> items, Consumer<? super T> action) {
		forEach(name, items, 4, action);
	}

	/**
	 * Runs an action for each item on one of the instances, each time the calling
	 * {@code @Scheduled} method is due. One such pass over the items is called a round.
	 * <p>
	 * This method returns at once. The actions run in the background, each under the lock
	 * of its item, with the scheduler's {@code TaskDecorator} and the caller's security
	 * context. If an action throws an exception, the other items still run, and the round
	 * is recorded as failed.
	 * <p>
	 * The scheduled method runs on every instance, and the library may call it an extra
	 * time to let an instance join a round. It should therefore do nothing but find the
	 * items and pass them to this method.
	 * <p>
	 * An action such as {@code this::process} bypasses the bean's proxy, so
	 * {@code @Transactional} has no effect on it.
	 * <p>
	 * If your own code calls the scheduled method, if that method has a lock of its own,
	 * or if you call this method on another thread, the items are not spread. They run
	 * one after the other on the calling thread, and the first exception is thrown after
	 * the last item.
	 * <p>
	 * <strong>How items run.</strong> Inside the action, you can use
	 * {@code Lease.current()} and {@link ScheduledRun#current()}. The threads belong to
	 * the library, and a slow item blocks only one of them. A shutdown waits for running
	 * items in the same way as for the scheduler's tasks, and leaves queued items to the
	 * other instances.
	 * <p>
	 * The properties for the name of the lock apply to each item, such as
	 * {@code lock.locks.<name>.lease-time} and {@code lock.locks.<name>.max-hold}. An
	 * item that is still running shortly before its {@code max-hold} ends counts as
	 * failed. The library does not interrupt the item, and runs it again in the next
	 * round.
	 * <p>
	 * <strong>How a round ends.</strong> A round has succeeded when the scheduled method
	 * has returned on an instance, and each of the items that it passed has succeeded.
	 * <ul>
	 * <li>If items throw exceptions, the library logs each failure. It also passes the
	 * first failure on each instance to the scheduler's {@code ErrorHandler}.</li>
	 * <li>If the scheduled method throws an exception, for example in the query for the
	 * ids, the round is recorded as failed. The round stays open, so another instance on
	 * which the method succeeds can still complete it.</li>
	 * <li>If you {@link #run} the job after a failed round, only the items that have
	 * failed or are missing run. Such a run also continues a round that a pause has
	 * stopped.</li>
	 * <li>If the next round begins first, the two rounds overlap. If an item is still
	 * queued and the next round includes it too, the item runs only once. A
	 * {@code fixedDelay} counts from the start of one round to the start of the next
	 * round.</li>
	 * </ul>
	 * <p>
	 * <strong>Several calls.</strong> The scheduled method may call this method several
	 * times, for example once for each page of ids. If the same item is passed again
	 * under the same lock name and with the same action, it runs only once. With a
	 * different action, the item gets a further step. The steps of an item run in order,
	 * and stop at the first failure. An item can have up to 30 steps.
	 * <p>
	 * A lambda counts as the same action only if it has captured equal values. If your
	 * lambda captures the current page, make sure that the pages do not overlap.
	 * Otherwise, an item runs once for each page that contains it, just as it would
	 * without locks.
	 * <p>
	 * <strong>The scheduled method.</strong> It must belong to exactly one singleton
	 * bean, and must not be {@code @Async}. Otherwise, the application fails to start.
	 * The library finds the job at startup if the method has {@link JobName}, or if the
	 * call of {@code forEach} is in the method's own class. Otherwise, the library learns
	 * of the job at its first call. Until then, you cannot pause the job, and missed runs
	 * are not caught up.
	 * @param <T> the type of the items
	 * @param name the lock name. Each item is locked under this name, with the item as
	 * the key
	 * @param items the ids of the items: strings, numbers, byte arrays, or other values
	 * that can be the key of a lock. An item that cannot be a key fails
	 * @param threads how many items each instance runs at a time
	 * @param action the work for one item
	 * @throws IllegalArgumentException if the name is not a legal lock name, or if
	 * {@code threads} is less than 1. If the items are not spread, it is also thrown,
	 * before any item runs, for an item that cannot be a key
	 */
	<T> void forEach(String name, Collection<? extends T> items, int threads, Consumer<? super T> action);

	/**
	 * Pauses a job on all instances until it is {@linkplain #resume resumed}.
	 * @param job the name of the job
	 * @return warnings for the operator about what could make the job run in spite of the
	 * pause
	 * @see #pause(String, Instant)
	 */
	default List<String> pause(String job) {
		return pause(job, null);
	}

	/**
	 * Pauses a job on all instances, including those that start later. Runs and items
	 * that have already begun continue.
	 * <p>
	 * Queued items stop within about a second. The pause applies to the name of the job's
	 * lock or role, with all keys. If that name contains a placeholder, for example for a
	 * region, each region therefore has its own pause.
	 * @param job the name of the job
	 * @param until when the pause ends by itself, or {@code null} to pause the job until
	 * it is resumed
	 * @return warnings for the operator about what could make the job run in spite of the
	 * pause
	 * @throws IllegalArgumentException if there is no such job, or if {@code until} is
	 * not in the future
	 * @throws io.quorumlock.LockException if the store has not confirmed the pause
	 */
	List<String> pause(String job, @Nullable Instant until);

	/**
	 * Ends the pause of a job. The job's {@code onMissed} attribute decides whether the
	 * runs that it missed during the pause are caught up.
	 * @param job the name of the job
	 * @throws IllegalArgumentException if there is no such job
	 * @throws io.quorumlock.LockException if the store has not confirmed the end of the
	 * pause
	 */
	void resume(String job);

	/**
	 * Starts a job on this instance, even if the job is paused or not due. This method
	 * does not wait for the run. If the last run has failed or was cut short, this run
	 * repeats its scheduled time. Otherwise, its scheduled time is the current time. A
	 * {@code @LeaderOnly} job runs only if this instance is the leader.
	 * @param job the name of the job
	 * @throws IllegalArgumentException if there is no such job
	 */
	void run(String job);

	/**
	 * Runs a job as {@link #run} does, and waits until the run has ended. This method is
	 * meant for tests, so it also runs a job whose cron expression is disabled. It waits
	 * for all items of the job, and for a future or a publisher that the job returns.
	 * <p>
	 * If the job fails, this method throws the job's exception. A checked exception is
	 * wrapped in an {@link java.lang.reflect.UndeclaredThrowableException}.
	 * @param job the name of the job
	 * @param timeout how long to wait at most. The run is not cancelled after that time
	 * @return the run, which has succeeded
	 * @throws IllegalArgumentException if there is no such job
	 * @throws io.quorumlock.LockException if the job has not got its lock, or has lost it
	 * @throws IllegalStateException if the job has not run for another reason, for
	 * example because this instance is not its leader, or if it has not ended in time
	 */
	default ScheduledRun runAndWait(String job, Duration timeout) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement runAndWait()");
	}

}
