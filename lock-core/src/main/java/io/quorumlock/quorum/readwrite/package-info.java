/**
 * This package is internal and may change in any version.
 * <p>
 * Builds read-write locks from ordinary locks, so that they work on every store without
 * further rules for the nodes. Begin with {@code ReadWriteLocks}, the entry point.
 * <p>
 * A read-write lock consists of the lock itself, a <em>gate</em> and
 * {@value io.quorumlock.internal.ReadWriteLockNames#READER_SLOTS} <em>reader slots</em>.
 * All readers of an instance hold one slot together, and a writer holds every slot. A
 * reader and a writer therefore exclude each other as two holders of an ordinary lock do.
 * Everything else in this package only decides whose turn it is:
 * <ol>
 * <li>A {@code WriteLockAcquirer} takes the gate, then all slots in parallel, and the
 * lock itself last. The writers of one instance line up in an ordinary {@code LockQueue},
 * and hand these grants on to each other.
 * <li>The readers of an instance form a {@code ReaderGroup}. Its {@code ReaderSlotSearch}
 * takes any free slot, and a {@code ReadWritePoll} asks whether the gate and the lock
 * itself are free.
 * <li>After a clear poll, the {@code ReaderSlot} is <em>open</em>: readers join it for a
 * while without asking the nodes. A taken gate stops new readers, so no writer starves.
 * <li>Stopped readers give the slot up when the last reader has ended, and wait in its
 * queue. The slot that they get next serves all of them, even if another writer is at the
 * gate by then, so no reader starves.
 * </ol>
 * <p>
 * A holder that has requested the same name as a plain lock excludes writers, and stops
 * new readers at their next poll. It does not wait for readers, which is why
 * {@code LockKindRegistry} refuses to mix the two kinds.
 */
@NullMarked
package io.quorumlock.quorum.readwrite;

import org.jspecify.annotations.NullMarked;
