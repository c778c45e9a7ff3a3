/**
 * Extension functions for Kotlin. Begin with {@link LockManagerExtensions}. They need
 * {@code kotlinx-coroutines-core}.
 * <p>
 * The following rules apply to suspending functions with {@code @DistributedLock} or
 * {@code @LeaderOnly}:
 * <ul>
 * <li>The caller of the function does not see its lease.
 * <li>A nested call for the same lock shares the lease, whether it is a suspending or a
 * blocking function.
 * <li>If the caller is cancelled, the function keeps the lock until its {@code finally}
 * blocks have run. The caller does not wait for these blocks.
 * <li>If the lease is lost, the caller gets a {@code LeaseLostException}. By default, a
 * {@code @DistributedLock} function first runs to its end. With
 * {@code onLeaseLost = CANCEL}, which is the default of {@code @LeaderOnly}, the library
 * cancels the function.
 * <li>The {@code fallbackMethod} can be a suspending function or a plain one. It runs
 * without the lock of the function, but under any leases that the caller holds.
 * </ul>
 * <p>
 * A skipped call returns {@code null}. If a function that can be skipped has a return
 * type that is neither nullable nor {@code Unit}, the library logs a warning at startup,
 * and a skipped call throws an {@code IllegalStateException} that names the function. The
 * same happens if a fallback returns {@code null} for such a function. If a plain
 * function with {@code SKIP} returns a primitive type, such as {@code Int}, the
 * application fails to start.
 * <p>
 * In these cases, you do not need a nullable type:
 * <ul>
 * <li>A plain function returns an {@code Optional}, a {@code Flow}, a {@code Mono} or a
 * {@code Flux}. A skipped call returns an empty one.
 * <li>A plain function returns a {@code CompletableFuture}. A skipped call returns a
 * future that is completed with {@code null}.
 * <li>The function is a scheduled function or a listener, because Spring accepts
 * {@code null} from those. If your own code also calls such a function, make its return
 * type nullable all the same.
 * </ul>
 *
 * <h2>Locking in a coroutine</h2>
 * <p>
 * Use {@code executeAndAwait}, which takes the same request as {@code execute} and throws
 * the same exceptions. If the lease is lost, the library cancels the block, so put work
 * that must not be interrupted into {@code withContext(NonCancellable)}.
 * <p>
 * Do not call the blocking {@code execute} within {@code withContext(Dispatchers.IO)}
 * instead. The waiting calls can occupy all threads of that dispatcher. If the holder of
 * the lock then needs one of these threads, it cannot finish.
 *
 * <h2>Functions that return a Flow</h2>
 * <p>
 * {@code Lease.current()} returns the lease within the builder and the operators of the
 * flow, but not in the collector.
 * <p>
 * If the function also suspends or is {@code @Transactional}, Spring collects the flow in
 * a coroutine of its own. The lock is still held, but {@code Lease.current()} does not
 * find the lease within the flow. Read the lease into a variable in the body of the
 * function, and use that variable in the flow.
 */
@NullMarked
package io.quorumlock.kotlin;

import org.jspecify.annotations.NullMarked;
