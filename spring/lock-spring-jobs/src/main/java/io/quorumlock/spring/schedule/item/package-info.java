/**
 * This package is internal and may change in any version.
 * <p>
 * Implements the {@code Jobs} bean, and shares the items of {@code forEach} among the
 * instances. Begin with {@code RoundCall}, which joins a round and passes the items to an
 * {@code ItemQueue}. An {@code ItemRunner} runs each item under its own lock, and
 * {@code RoundReportWriter} writes the history.
 *
 * <h2>The steps of a round</h2>
 * <ol>
 * <li><b>Open or join the round</b>, on the scheduler's thread. Before the method runs,
 * {@code ItemJobDetector.begin} marks the job as busy and creates a {@code RoundCall}. A
 * method that was not recognized at startup gets its {@code RoundCall} at its first
 * {@code forEach}. The {@code RoundCall} checks the pause and takes the control locks. If
 * a round is due, {@code RoundOpener} saves the round as the last run and adds it to the
 * history. The call then joins the latest round. It releases the control locks before the
 * method runs. If the job is paused or the store does not answer, the method still runs,
 * but its items are dropped.</li>
 * <li><b>Offer the items</b>, on the scheduler's thread. {@code CoordinatedJobs.forEach}
 * turns each item into a lock name. {@code RoundCall.offer} makes an {@code ItemStep} of
 * each action. {@code CallSiteDigest} gives the step an id that is the same on all
 * instances, and {@code WorkDecorators} adds the scheduler's {@code TaskDecorator} and
 * the security context. {@code ItemQueue.offer} records the items in the
 * {@code ItemRound} and in {@code OpenItems}, and starts threads up to the limit that
 * {@code ItemLanes} sets. {@code forEach} then returns. The list of items is never
 * stored.</li>
 * <li><b>Run an item.</b> {@code ItemRunner} reads the {@code ItemRecord} without the
 * lock. If the record has no result for this round, the runner tries to take the item's
 * lock and reads the record again. It then runs the missing steps, and saves the record
 * after each of them. A failure is saved too, so no instance repeats the item in this
 * round. If the lease is lost, or a step fails during a shutdown, nothing is saved. If an
 * item is still running shortly before its {@code max-hold} ends, {@code lock-timer}
 * saves it as failed.</li>
 * <li><b>Report the progress.</b> {@code RoundReportWriter} merges the {@code ItemRound}
 * into the stored progress and the history, under the control locks. It does so about
 * every 3 seconds, at the first failure, and at the end. The first instance whose method
 * has returned and that has seen a result for every item ends the round, as
 * {@code SUCCEEDED} or {@code FAILED}. On each instance, the first exception of a round
 * also goes to the error handler of the scheduler.</li>
 * </ol>
 * <p>
 * An operator's run after a failed round repeats that scheduled time, and runs only the
 * steps that have not succeeded.
 * <p>
 * At shutdown, no further item begins. {@code ItemShutdown} gives the scheduler a
 * placeholder task that lasts as long as the running items. The scheduler's own settings
 * thus decide whether the application waits for the items or interrupts them.
 *
 * <h2>The item queue</h2>
 * <p>
 * Every instance calls the method, and so every {@code ItemQueue} gets all items of a
 * round. Each queue shuffles them, so the instances seldom meet at the same item, and a
 * faster instance does more of the work. No instance assigns items, so there is nothing
 * to reassign when an instance dies. An open item is in exactly one of three states:
 * <ul>
 * <li><em>Ready</em>: it waits in a lane for a thread.</li>
 * <li><em>Taken</em>: a thread has passed it to the {@code ItemRunner}. With a final
 * result, the item leaves the queue, or becomes ready again if it has got further steps
 * or rounds in the meantime.</li>
 * <li><em>Postponed</em>: it has no final result yet, for example because another
 * instance holds its lock. A timer returns it to the front of the queue after 0.25 to 1
 * second.</li>
 * </ul>
 * <p>
 * An item is in the queue only once, even if rounds overlap. If it is still waiting when
 * the next round passes it, it runs once for both rounds. The queue drops an item only
 * when it has seen a result, so the remaining instances finish the items of a dead one.
 * <p>
 * The scheduler's thread offers items, and the timer thread retries them and reports the
 * progress. The items run on {@code lock-job-} threads, which are started when items are
 * ready and end when their lane is empty. No item begins while the application is
 * stopped, or while the job is paused, unless an operator has asked for the run. The
 * queue's monitor guards the queue, its lanes and its rounds, and is never held while an
 * item runs.
 */
@NullMarked
package io.quorumlock.spring.schedule.item;

import org.jspecify.annotations.NullMarked;
