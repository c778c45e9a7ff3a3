/**
 * Implements the {@code Jobs} bean, and shares the items of {@code forEach} among the
 * instances. Begin with {@code RoundCall}, which joins a round and passes the items to an
 * {@code ItemQueue}. An {@code ItemRunner} runs each item under its own lock, and
 * {@code RoundReportWriter} writes the history. Internal: may change in any version.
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
 * instance holds its lock. A timer makes it ready again within a second.</li>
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
