/**
 * The annotations {@link DistributedLock} and {@link LeaderOnly}, the values of their
 * attributes, and exceptions that calls of annotated methods throw. Begin with
 * {@link DistributedLock}.
 * <p>
 * The following sections describe how the annotations work together with the rest of an
 * application.
 *
 * <h2>Retries, circuit breakers and other advice</h2>
 * <p>
 * If a method has another annotation beside {@code @DistributedLock}, it matters which of
 * the two takes effect first. An annotation that runs <em>outside the lock</em> takes
 * effect before the library acquires the lock. An annotation that runs <em>inside the
 * lock</em> takes effect only while the lock is held.
 * <ul>
 * <li>A retry inside the lock never sees a {@code LockNotAcquiredException}. All attempts
 * share one lease and one fencing token, and the lock stays held during the pauses
 * between them.
 * <li>A retry outside the lock also repeats a call that did not get the lock. Each
 * attempt acquires the lock again, with a higher token. It also sees a
 * {@code LeaseLostException}, which is thrown after the method has run.
 * <li>A circuit breaker inside the lock does not count calls that did not get the lock.
 * Even while the breaker is open, a call has to get the lock before it is rejected.
 * <li>A circuit breaker outside the lock counts a {@code LockNotAcquiredException} as a
 * failure, unless you list that exception under {@code ignore-exceptions}. While the
 * breaker is open, it rejects calls before they ask for the lock.
 * </ul>
 * <p>
 * The annotations of spring-retry and Resilience4j run inside the lock by default. These
 * settings move them outside, for the whole application:
 * <ul>
 * <li>{@code @EnableRetry(order = 1)} for the {@code @Retryable} of spring-retry
 * <li>{@code resilience4j.retry.retry-aspect-order: 1}
 * <li>{@code resilience4j.circuitbreaker.circuit-breaker-aspect-order: 2}
 * <li>{@code resilience4j.ratelimiter.rate-limiter-aspect-order: 3}
 * <li>{@code resilience4j.timelimiter.time-limiter-aspect-order: 4}
 * <li>{@code resilience4j.bulkhead.bulkhead-aspect-order: 5}, only with Resilience4j 2.4
 * or later. With 2.3, which Spring Cloud may bring, this property stops the start.
 * </ul>
 * <p>
 * The numbers are Spring's order values, where a lower value runs further outside. The
 * order value of the lock is {@code lock.advisor-order}. If you change the order of one
 * Resilience4j annotation, also change those above it in the list, so that they keep
 * their order among themselves.
 * <p>
 * With proxies, {@code @Async} and the {@code @Retryable} of Spring Framework 7 run
 * outside the lock, whatever {@code lock.advisor-order} says. With {@code @Async}, the
 * returned future fails if the lock stays taken. To use that {@code @Retryable} inside
 * the lock, put it on a method of another bean, and call that method from the locked
 * method. With {@code @Cacheable}, the result of a skipped call is not cached.
 * <p>
 * If a method with {@code @DistributedLock} or {@code @LeaderOnly} returns a
 * {@code CompletableFuture}, three annotations of Resilience4j do not work inside the
 * lock. {@code @TimeLimiter} completes the future at its timeout, which releases the lock
 * while the work still runs. {@code @Bulkhead(type = THREADPOOL)} runs the method on
 * another thread, and so does {@code @Retry} from the second attempt on. There,
 * {@code Lease.current()} and nested calls do not find the lease, and transactions are
 * not fenced. Move these annotations to a method of another bean, or set the order
 * properties, of which only the thread pool needs the last. A caller then gets its
 * timeout, and the lock stays held until the work has ended. On a {@code @Scheduled}
 * method, remove these annotations instead.
 * <p>
 * On a method that returns a {@code Mono} or a {@code Flux}, {@code @Retry} keeps the
 * lease. {@code @TimeLimiter} cancels the subscription, which releases the lock as any
 * cancellation does.
 *
 * <h2>The refresh of entities</h2>
 * <p>
 * Once it holds a lock, the library refreshes the entities of the thread's persistence
 * context, as a safety net for code that does not take the lock first. That can change an
 * entity even if nobody else has written, so the library warns of the first change until
 * {@code lock.locks.<name>.refresh-entities} or {@code lock.refresh-entities} confirms
 * the refresh or switches it off. The page "Working with other libraries" of the
 * reference documentation has the main rules and limits. These are the details:
 * <ul>
 * <li>The entities stay attached, unless their rows have been deleted. The method no
 * longer finds a deleted entity. If a soft deletion sets a column that the entity does
 * not map, the method may still find the entity, and the library warns if the method
 * changes it.
 * <li>A change that has not been flushed is kept. What a {@code @PostLoad} callback has
 * changed, such as a decrypted attribute, does not count as one.
 * <li>Before the callbacks run again, the attributes are reset to the row, but transient
 * fields and the edits of collections are not. If the callbacks overwrite a transient
 * field that the caller has changed, the library warns. If the entity also has a pending
 * change, the transaction fails. An edit within an object in a transient field is noticed
 * only if it changes the size of a collection.
 * <li>The callbacks do not run if both sides have changed the same attribute. If the
 * caller has changed the entity, they do not run either for a difference that the request
 * may have caused itself, and the library warns if they may matter. After an own write,
 * that applies to times, to defaults, to columns with a {@code @ColumnTransformer}, and
 * to those that a trigger of PostgreSQL assigns. On PostgreSQL, it also applies to a row
 * that the running transaction has updated only with SQL. Such differences do not fail
 * the write of a skipped entity either.
 * <li>If the request has written a row, a time in it that Hibernate never updates is
 * taken for the work of a trigger. It is copied without the callbacks.
 * <li>A difference that the type of the column explains, such as a rounded time, is no
 * change. The library asks the database for that type once, when the first value differs.
 * JSON and converted objects are compared as trees. A column that the running transaction
 * has flushed is not compared at all.
 * <li>A {@code Blob} or a {@code Clob} that was read from the database is exchanged
 * without a comparison, and without a warning.
 * <li>The refresh costs one statement for each type of entity and one for each mapped
 * collection that is loaded, and it reads all their rows. A collection that has changed
 * costs a further statement. The first refresh of each type also takes a savepoint, in
 * case its table does not exist.
 * <li>A refresh that finds a change asks where it has read that type, and so does each
 * later flush until the entity is written. Each question is a statement. PostgreSQL,
 * MySQL and MariaDB name their server, and any other database is known only by its URL
 * and its schema.
 * <li>On PostgreSQL, the library asks the catalog about a table when it is first used,
 * and again when rows are missing. If the table exists in several schemas, each
 * transaction that loads or writes its entities also asks for its schema. That is not
 * needed if the mapping names the schema, or with Hibernate's own multi-tenancy. A table
 * with row-level security costs a savepoint at each refresh.
 * <li>The refresh costs nothing if the caller already holds the lock.
 * <li>If the method has no {@code @Transactional} but begins a transaction later, the
 * library refreshes the entities again at that point.
 * <li>A loop that takes a lock for each of its entities reads the rows of all of them
 * each time. For many entities, loop over ids and clear the {@code EntityManager} after
 * each call, or lock all keys at once.
 * <li>A read-only transaction counts as reading from a replica if PostgreSQL, MySQL or
 * MariaDB says so, which takes one more statement, or if the JDBC URL asks for
 * {@code replication}. It also does if Hibernate releases its connection after each
 * transaction, and gets the next one from an {@code AbstractRoutingDataSource}.
 * <li>If such a router sends a method without a transaction to a replica, the library
 * asks it again as if a transaction were active, and refreshes from the primary. If the
 * router still returns a replica, the refresh waits for the method's first writing
 * transaction. If it then finds a change, all writing transactions of that call fail,
 * because the method may already have read the former value. That includes a change that
 * the request itself has written past its persistence context.
 * <li>An entity counts as that of another tenant if it comes from another schema of
 * PostgreSQL. If Hibernate releases its connections, it also does if it comes from
 * another database or server to which this instance has written. The refresh of that
 * entity waits for a transaction of the call that reaches its tenant, or for the first
 * lookup of a skipped entity in such a transaction. If that refresh finds a change, the
 * library warns. For a database with another name, the call's writing transactions fail
 * instead, unless one of them has already committed. The origin of a cacheable entity is
 * known only behind an {@code AbstractRoutingDataSource}.
 * <li>Writing a skipped entity that has not been looked up costs a statement, and so does
 * each of its collections that was edited. An earlier transaction of the same request
 * that has updated the row with SQL counts as another holder.
 * <li>If Hibernate cannot select the columns of a type, or if the application has a
 * {@code PreLoadEventListener}, the library loads copies of the entities instead, one by
 * one, and those copies get their {@code @PostLoad} callbacks.
 * <li>The library adds listeners to Hibernate, which record what each session loads and
 * writes. It does so at startup if a method or a bean can cause a refresh, and otherwise
 * at the first refresh.
 * </ul>
 * <p>
 * If the library cannot refresh the data, updates can be lost, and the library warns once
 * for each method. These are the main reasons:
 * <ul>
 * <li>The caller's transaction reads from a snapshot. That applies to MongoDB, and to the
 * isolation levels {@code REPEATABLE READ} and {@code SERIALIZABLE}. With
 * {@code spring.jpa.open-in-view}, a connection without auto-commit can have a snapshot
 * too.
 * <li>The persistence context has more than 1,000 entities without a {@code @Version}.
 * <li>Another holder has changed an attribute or a collection that also has a change that
 * has not been flushed.
 * <li>Another holder has changed a collection that is mapped as an array or with property
 * access.
 * <li>A read-only entity differs from its row. Hibernate keeps no record of such an
 * entity's row, so the library also warns if the caller has changed the entity itself.
 * <li>The JPA provider is not Hibernate 6.6, 7 or 8.0.
 * </ul>
 *
 * <h2>Child and parent contexts</h2>
 * <p>
 * Like {@code @Transactional}, the annotations take effect only in an application context
 * that is configured for them. The library logs a warning for each annotated method in a
 * child or parent context that does not get what it asks for.
 * <ul>
 * <li>If a child context has no auto-configuration, its methods run without their locks.
 * That is usual for the own context of a {@code DispatcherServlet} or of the management
 * server. Move such beans to the context that has the auto-configuration.
 * <li>If the child has {@code @ImportAutoConfiguration(LockAutoConfiguration.class)},
 * {@code @DistributedLock} works on methods that are not scheduled.
 * <li>If {@code SpringApplicationBuilder} starts the child with auto-configuration, jobs
 * and {@code @LeaderOnly} work too, except for {@code runOnGrant} and message listeners.
 * The child receives no leadership events.
 * </ul>
 * <p>
 * A child uses the lock manager and the leader election of its parent. When the child is
 * closed, the instance gives up the roles that only the child has declared.
 *
 * <h2>Observe mode</h2>
 * <p>
 * With {@code lock.mode=observe}, a {@code @DistributedLock} method takes its lock if it
 * can, and runs in any case, whatever its return type. The library logs a warning about
 * the mode at startup. It publishes a {@code LockWouldHaveBlocked} event if another call
 * held the lock, if the store was not available, if the lock was lost, or if the call
 * would have been refused because of its key, the policy, or
 * {@code lock.transaction=refuse}.
 * <ul>
 * <li>A call makes one attempt to get its lock, which takes one round trip to the store
 * and at most {@code lock.node-timeout}. The call does not wait for the store to confirm
 * the release. {@code lock.store-timeout} has no effect on any call in this mode.
 * <li>{@code SKIP}, {@code fallbackMethod} and {@code onLeaseLost} have no effect.
 * {@code ensureHeld()} never throws, and a lost lease does not roll back a transaction.
 * <li>A method that has got its lock sees its real lease. A method that runs without its
 * lock gets the fencing token 1, even if it is called inside another lock.
 * <li>The blocks of {@code LockTemplate} are treated like annotated methods.
 * <li>{@code @LeaderOnly}, {@code LockManager}, the adapters for other libraries and the
 * checks at startup work as usual.
 * <li>The {@code lock} health indicator also works as usual. If a probe or an alert
 * depends on it, and an outage of the store should have no effect yet, set
 * {@code management.health.lock.enabled=false}.
 * <li>Instances that enforce locks can run beside instances that observe them. An
 * enforcing instance waits for the locks that an observing instance holds.
 * </ul>
 */
@NullMarked
package io.quorumlock.annotation;

import org.jspecify.annotations.NullMarked;
