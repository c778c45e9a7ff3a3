/**
 * This package is internal and may change in any version.
 * <p>
 * Refreshes the entities of a JPA persistence context once a lock is held. Begin with
 * {@link io.quorumlock.spring.reads.jpa.PersistenceContexts}.
 *
 * <h2>The steps of a refresh</h2>
 * <p>
 * The refresh tries to take over only what others have written. Hibernate's
 * {@code Session.refresh} and every other reload take over more, because a session can
 * differ from the database for reasons of its own. {@code HibernateContext} therefore
 * takes these steps:
 * <ol>
 * <li>{@code ReplicaCheck} rules out a source that can be older than the session, and
 * {@code EntityOrigins} the database or the schema of another tenant.
 * {@code TenantTables} knows which tables of PostgreSQL exist in several schemas, or can
 * hide rows. {@code SkippedEntities} leaves such entities to a later transaction of the
 * call, or to {@code PostponedEntities}, which repeats the refresh when the method first
 * looks one of them up.</li>
 * <li>{@code EntityQuery} and {@code CollectionQuery} read plain columns through
 * {@code EntityColumnReader}, which uses a second session on the caller's connection. The
 * caller's session notices nothing of that.</li>
 * <li>{@code LoadedEntity} and {@code LoadedCollection} compare the rows with what the
 * session has last read or written. They leave alone each difference that the session's
 * own work explains, such as a child that was saved without being added to its parent.
 * {@code ColumnRounding} tells a value that the database has rounded from a write of
 * another holder, and {@code FlushedAttributes} rules out what the running transaction
 * has written.</li>
 * <li>{@code EntityUpdate} copies the remaining values, and {@code CallbackRerun} shows
 * them to the application's callbacks. {@code CollectionUpdate} gives the owner a new
 * collection, because editing the old one would break a loop of the caller.
 * {@code DeletedEntityRemover} detaches what is gone.</li>
 * <li>Before the session writes, {@code SourceCheck} makes sure that these values have
 * come from the place to which it writes. It compares the places first and the rows only
 * then, because a value that has changed and changed back would look like the row of
 * another database. {@code OverwriteCheck} compares a skipped entity with its row before
 * that entity is written.</li>
 * </ol>
 * <p>
 * Comparing rows cannot tell every such reason from the work of another holder. So each
 * step that changes the session tells {@code AppliedChanges}, which leads to a warning
 * until the application has chosen.
 *
 * <h2>When a step is unsure</h2>
 * <p>
 * Where a step is unsure, the refresh does less. It prefers the result of the program
 * without a lock, then an entity that is left alone with a warning, and then a
 * transaction that fails with nothing written. That is why {@code OwnWrites} asks whether
 * the request may have caused a difference itself, before a write is refused, and before
 * the callbacks of a changed entity run again. Those callbacks do run for the change of
 * another holder, because nothing else can tell what they derive, and a callback that
 * writes an outdated object back would undo that change.
 * <p>
 * In two cases the library only warns, because each known remedy harms other programs:
 * <ul>
 * <li>After a race with a pending change, {@code exceeded = spent > limit} has to include
 * that change if the caller keeps the field up to date. The same expression must leave
 * the change out if the field is {@code wasExceeded}, a snapshot of the load. Both
 * entities look alike, even to callbacks that run on a copy. Such a copy also repeats the
 * side effects of the callbacks, and can end up in the collection of another entity.</li>
 * <li>Under row-level security, the same settings do not prove that a missing row has
 * been deleted. A policy can read the tenant in a nested function or in another table, a
 * transaction can change a setting unnoticed, and a user may insert a row that the policy
 * hides. Recording the settings would also add a statement to each transaction, with or
 * without a lock.</li>
 * </ul>
 *
 * <h2>Versions of Hibernate</h2>
 * <p>
 * The comparison needs facts that Hibernate forgets: whether a collection was loaded
 * whole, where an entity comes from, what its callbacks have made of it, and what the
 * session has written. {@code HistoryListeners} records them in the
 * {@code SessionHistory}. The same class files run on Hibernate 6.6, 7 and 8.0, which
 * rules out the events that follow an insert or an update, because their signatures
 * differ. The build tests 6.6 and 7.
 * <p>
 * If these classes cannot be linked to a later Hibernate, {@code HibernateLinkage} ends
 * the refresh and the recording for good. If the refresh had begun to change the session,
 * {@code PartialRefreshGuard} fails the call, the commit and every later flush of that
 * session. The listeners are proxies ({@code GuardedListener}), so that they also survive
 * a change of their interfaces.
 */
@NullMarked
package io.quorumlock.spring.reads.jpa;

import org.jspecify.annotations.NullMarked;
