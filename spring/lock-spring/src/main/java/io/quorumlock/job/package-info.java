/**
 * The API for scheduled jobs. Begin with {@link Jobs}, which schedules jobs at run time,
 * spreads items over the instances, and pauses, resumes and runs jobs.
 * {@link ScheduledRun} tells a method for which scheduled time it runs.
 *
 * <h2>What a job keeps from Spring's scheduler</h2>
 * <p>
 * The library decides only whether a run happens. Spring's scheduler executes every run,
 * including a run that is caught up, taken over from another instance, or started by
 * hand. A job therefore keeps everything that it had without the lock:
 * <ul>
 * <li>The scheduler's threads and pool size, and the {@code scheduler} attribute of
 * {@code @Scheduled}. While another instance runs a job, no thread of the scheduler waits
 * for it. A missed run has to wait for a free thread.</li>
 * <li>The scheduler's {@code Clock}, and its time zone unless {@code @Scheduled} names a
 * {@code zone}. Spring also decides what happens when the clocks change. If a time comes
 * twice and the job has run the first time, the library does not catch up the second
 * time, unless the job runs in every hour.</li>
 * <li>The {@code TaskDecorator}, the security context, the {@code ErrorHandler} and the
 * observation. If a run of a {@code @Scheduled} method is caught up or started by hand,
 * the decorator wraps it too, but finds no context to copy: neither the operator's, nor
 * that of the thread that has started the application.</li>
 * <li>The graceful shutdown. With virtual threads, Spring waits for a running
 * {@code cron} or {@code fixedRate} job only if you set both {@code await-termination}
 * and {@code await-termination-period} under {@code spring.task.scheduling.shutdown}.
 * Never set the flag alone, because Spring then does not wait on platform threads
 * either.</li>
 * <li>The {@code initialDelay}. Until that delay has passed, the job runs on this
 * instance only if you start it by hand.</li>
 * </ul>
 * <p>
 * If a method has several {@code @Scheduled} annotations, the job follows all of their
 * schedules. A one-time schedule, which has only an {@code initialDelay}, is the
 * exception: it runs the method after each start of an instance. If the clock of an
 * instance is up to a minute ahead, that instance runs a {@code cron} job by its own
 * clock, and the others skip it.
 *
 * <h2>Schedules that change</h2>
 * <p>
 * A changed schedule applies from the moment when the first instance starts with it. A
 * run that the deployment itself cuts short is still repeated. If the cron expression is
 * disabled on only some instances, the other instances run the job as usual.
 * <p>
 * The same rules apply if you change the time zone, or enable a cron expression that was
 * disabled with {@code -}.
 * <p>
 * A job also follows a schedule that changes without a restart, because the library takes
 * the schedule from the task that Spring has scheduled. If a refresh creates a
 * {@code @RefreshScope} bean again with another schedule, or switches its cron expression
 * on or off, the same rules apply as in a deployment.
 * <p>
 * After a refresh, Spring creates such a bean only when it is next used, so give the bean
 * an {@code @EventListener} for {@code RefreshScopeRefreshedEvent}. An instance on which
 * the task is cancelled does not run the job. While no instance has a task, the job's
 * runs count as missed. On Spring Boot 3.5, the former tasks of a proxied
 * {@code @RefreshScope} bean end when the bean is created again.
 *
 * <h2>If the store loses the state of a job</h2>
 * <ul>
 * <li>Instances that keep running remember the last run of each job, and continue as
 * usual.</li>
 * <li>An instance that starts before the next run is saved knows of no earlier run. It
 * runs a {@code cron} job at the next scheduled time, and a {@code fixedRate} or
 * {@code fixedDelay} job at once.</li>
 * <li>Instances that know of a pause save it again. Only an instance that starts during
 * the loss may run a paused job once.</li>
 * <li>If a round is in progress, items that have already finished may run again.</li>
 * <li>Checkpoints are gone, so the next run starts from the beginning.</li>
 * </ul>
 *
 * <h2>Tasks that are registered in code</h2>
 * <p>
 * Prefer {@code Jobs.schedule}, to which none of the following limits apply. However, you
 * can also schedule a {@code @DistributedLock} method from a
 * {@code SchedulingConfigurer}, for example with {@code addCronTask}. Each time the
 * trigger fires, one instance runs the locked method. The library does not catch up on
 * missed runs, because the task may do other work besides calling the method. If a call
 * is skipped and no instance runs the method for that time, the library logs a warning,
 * unless the method has {@code onContention = SKIP}. The job appears in the endpoint
 * after its first call. If one task calls several locked methods, the instance that runs
 * the first method runs all of them.
 * <p>
 * This works under the following conditions:
 * <ul>
 * <li>The method returns {@code void}, has no parameters, and belongs to a singleton
 * bean. Its {@code @DistributedLock} has no {@code key}, {@code permits} or
 * {@code access}. Any other locked method runs on every instance, and the library logs a
 * warning that names the method.</li>
 * <li>Only one task calls the method. If several tasks call it, for example one task for
 * each tenant, the method runs on every instance, and the library logs a warning. Several
 * tasks do work if each has its own {@code add…} call in your source, and they fire at
 * different times. If the run of one task outlasts the time of another task, that task
 * runs afterwards.</li>
 * <li>You register the task with one of the registrar's {@code add…} methods. The library
 * does not see a task that you pass to {@code scheduleCronTask} within the configurer, or
 * directly to a {@code TaskScheduler}. Such a task is an ordinary caller, and runs on
 * every instance.</li>
 * <li>If you write a {@code Trigger} of your own, it returns the same times on all
 * instances.</li>
 * </ul>
 *
 * <h2>Further limits</h2>
 * <ul>
 * <li>The library recognizes the scheduler's call by its thread. If an aspect outside the
 * lock continues on other threads, those calls run on every instance, and the job is
 * shown as overdue. Remove the aspect's {@code @Order}, so that it runs inside the lock,
 * or pass the parts of the work to {@link Jobs#forEach}.</li>
 * <li>If you keep ShedLock's {@code @SchedulerLock}, the library cannot see whether a run
 * has failed, and methods that share a lock are not treated as jobs.</li>
 * <li>If you replace the {@code LockManager} bean with your own implementation, you
 * cannot pause jobs, and jobs are never shown as overdue. The instances then share the
 * rounds of a job with items only if the job has a {@code cron} schedule.</li>
 * </ul>
 *
 * <h2>When the store fails</h2>
 * <p>
 * If a run ends while the store is down, the instance keeps the lock and retries saving
 * the run for as long as the lease lasts. The scheduler's thread waits only for the first
 * attempt.
 * <p>
 * If the store loses its data, the instances that know of a pause save it again. To leave
 * time for that, the other instances do not run the job for three seconds. A later resume
 * always wins over a pause that is saved again. An instance on which the job is disabled
 * does not know of its pause. A {@code @LeaderOnly} job waits for as long as the store
 * cannot say whether the job is paused.
 * <p>
 * On PostgreSQL, each save of a run, a pause or a checkpoint also writes the logged table
 * {@code lock_text}, in the same transaction. A save therefore waits for the disk and for
 * synchronous standby servers, as the connection's {@code synchronous_commit} demands.
 * The other lock operations of the instance wait behind that commit. If a standby does
 * not answer within two seconds (one second behind a pooler), the save fails. For the
 * next five seconds, further saves fail at once, so that locks get their turn.
 *
 * <h2>Load on the store</h2>
 * <p>
 * A run of a locked job takes five or six round trips on the instance that runs it, and
 * one on each other instance. MySQL, MariaDB and H2 need a few more. An instance that has
 * taken no lock for a lease time first has to register with the store again, which takes
 * about six more statements on PostgreSQL. It then renews that registration for another
 * lease time.
 * <p>
 * In addition, each instance polls the state of its jobs every 15 seconds, with one batch
 * for all of them. The polls let it take over from an instance that has died. It polls a
 * job every 3 seconds while another instance seems to be running it or if the job has
 * items, and every second while the job is paused. The jobs of {@code Jobs.schedule} are
 * polled 25 at a time. For each further 250 of them, the intervals for an idle or a
 * paused job grow by their original length.
 * <p>
 * The history of a job takes at most 8 KB under the job's id, and the same amount again
 * under its class and method.
 * <p>
 * An item costs four round trips on the instance that runs it, and one round trip on each
 * other instance. An instance that has no items left also checks about once a second on
 * the items that are running elsewhere. The store forgets an item one week after its last
 * scheduled time.
 */
@NullMarked
package io.quorumlock.job;

import org.jspecify.annotations.NullMarked;
