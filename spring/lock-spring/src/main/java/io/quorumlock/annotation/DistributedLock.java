package io.quorumlock.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.quorumlock.LockAccess;
import io.quorumlock.LockScope;

import org.springframework.core.annotation.AliasFor;

/**
 * Lets only one instance of your application run the annotated method at a time. The
 * library acquires a lock before the method starts, renews it while the method runs, and
 * releases it when the method ends. Threads of the same instance exclude each other too.
 * <p>
 * In this example, only one call at a time pays a given order, while calls for different
 * orders run in parallel: <pre>
 * &#064;DistributedLock(name = "orders", key = "#orderId")
 * public void pay(String orderId) {
 *     // ...
 * }
 * </pre>
 * <p>
 * If another caller holds the lock, the call waits for the {@link #waitTime()} and then
 * throws {@link io.quorumlock.LockNotAcquiredException}. If the store that keeps the
 * locks (your database or Redis) is unavailable, the call throws
 * {@link io.quorumlock.QuorumUnavailableException}. In both cases, the method does not
 * run.
 * <p>
 * A lock is held as a <em>lease</em>, which expires unless it is renewed, so that an
 * instance that crashes cannot keep the lock. If the lease is lost before the method
 * ends, the caller gets a {@link io.quorumlock.LeaseLostException}, even if the method
 * returned normally. Inside the method, {@link io.quorumlock.Lease#current()} returns the
 * lease.
 * <p>
 * <strong>The annotation only works on calls from other beans</strong>, because it relies
 * on a Spring proxy, as {@code @Transactional} does. A call on {@code this} takes no
 * lock. If you annotate a private, final or static method, the application fails to
 * start. To lock a block of code instead, use {@code LockTemplate}.
 * <p>
 * The annotation works together with other annotations on the same method:
 * <ul>
 * <li>With {@code @Scheduled}, the method runs on one instance at each scheduled time,
 * and the other instances skip it without waiting. You need neither
 * {@link #onContention()} nor {@link #minHold()} for that. By default, missed runs are
 * caught up (see {@link #onMissed()}). If your own code calls the method, it is an
 * ordinary locked call.
 * <li>With {@code @Transactional}, the lock is acquired before the transaction begins and
 * released after the commit. If the caller has already begun a transaction, the lock is
 * by default kept until that transaction is complete (see the property
 * {@code lock.transaction}).
 * <li>With {@code @Cacheable}, a method with a plain result returns a cached value
 * without taking the lock.
 * </ul>
 * <p>
 * An asynchronous method holds the lock until its work has ended:
 * <ul>
 * <li>If the method returns a {@code CompletableFuture} or
 * {@link java.util.concurrent.CompletionStage}, the calling thread waits for the lock.
 * The lock is held until the future completes, even if the caller cancels the future that
 * it received.
 * <li>If the method returns a {@code Mono}, a {@code Flux} or another reactive type, the
 * lock is acquired for each subscription, without blocking. It is released when the
 * publisher completes, fails or is cancelled. Use {@link ReactiveLease#current()} to get
 * the lease. Work that survives a cancellation, such as a blocking call, continues
 * without the lock, so return a {@code CompletableFuture} for such work.
 * <li>A Kotlin {@code suspend} function holds the lock until it has ended, even if it is
 * cancelled. {@link io.quorumlock.Lease#current()} works in the whole function and in its
 * child coroutines.
 * </ul>
 * <p>
 * The lock is reentrant. If the method calls another method with the same lock, on the
 * same thread or in the same coroutine, both calls share one lease. A call with several
 * keys acquires only those that its caller does not hold yet.
 * <p>
 * The properties {@code lock.locks.<name>.*} override the durations that the annotation
 * sets. With {@code lock.mode=observe}, the method runs even if it does not get the lock.
 * <p>
 * The documentation of the package {@link io.quorumlock.annotation} describes the order
 * of this annotation and others, the refresh of entities, child contexts and observe
 * mode.
 *
 * <h2>Where the annotation can stand</h2>
 * <p>
 * The proxy can be a JDK proxy or a class-based one. You can annotate methods of the
 * bean's class, of a superclass or of an interface, including generic methods. You can
 * also compose annotations of your own with {@code @AliasFor}. They need
 * {@code @Retention(RUNTIME)}, or the library cannot see them.
 * <p>
 * The application fails to start in these cases:
 * <ul>
 * <li>The proxy cannot intercept the call, because the method is private, final, static
 * or annotated with {@code @PostConstruct}, because the class is final, or because the
 * bean is created too early to get a proxy.
 * <li>The lock has no name, the key expression is not valid, or the fallback method does
 * not exist.
 * <li>A duration has no unit, or the lease time is too short.
 * <li>A method that returns a primitive type has {@code SKIP}, so there is no value that
 * a skipped call could return.
 * <li>The method returns a future other than a {@code CompletableFuture} or a
 * {@code CompletionStage}, such as a plain {@code Future}. The library cannot observe
 * when such a future ends.
 * <li>The value of {@link #onLeaseLost()} does not fit the return type.
 * <li>A name is used both for a plain lock and for a read-write lock.
 * </ul>
 * <p>
 * A single report lists all mistakes, each with its place and its remedy.
 * <p>
 * Reactive types other than {@code Mono} and {@code Flux} work if Spring's
 * {@code ReactiveAdapterRegistry} knows them and Reactor is on the class path.
 * <p>
 * In these cases, work runs without the lock, and the library logs a warning:
 * <ul>
 * <li>The method returns its work instead of doing it. Examples are a {@code Stream}, a
 * {@code Callable}, the asynchronous results of Spring MVC, and a {@code Mono} or a
 * future inside a {@code ResponseEntity}.
 * <li>The method has several lock annotations, of which only one applies.
 * <li>A composed annotation stands on a class.
 * <li>The method is package-private, and the bean inherits it from another package.
 * <li>The method is called as a fallback, or as the init or destroy method of its bean.
 * <li>The method is {@code void}, and AspectJ has woven {@code @Async} into it.
 * </ul>
 *
 * <h2>Forms of keys</h2>
 * <ul>
 * <li>A key may contain any characters. The library never parses the value of an argument
 * for SpEL or for separators, so different pairs of name and key never lead to the same
 * lock. {@link IllegalLockKeyException} lists the keys that are refused.
 * <li>In a collection or an array of keys, duplicates count once. Keys that are acquired
 * together share one fencing token.
 * <li>A {@code byte[]} or {@code char[]} of any length is one key, so you can use a
 * digest as a key. The same applies if the array is an element of a collection, an item
 * of {@code Jobs.forEach}, or a key of the Spring Integration registry. Any other array,
 * including a {@code Byte[]}, stands for several keys.
 * {@link io.quorumlock.LockName#keyOf(byte[])} returns the string under which the array
 * is locked, which you need for {@code LockManager}, {@code TestLocks} or an Actuator
 * endpoint.
 * <li>Do not use a secret as a key. A password can be guessed from its hash, and unless
 * {@code lock.former-array-keys} is {@code false}, one element of the array is shown as
 * it is.
 * <li>Do not use a {@code ByteBuffer} as a key, because its {@code toString()} leaves out
 * the content.
 * <li>Some strings differ from instance to instance. For example, the string of a
 * {@code java.util.Date} depends on the time zone, and that of a nested set depends on
 * its order. The library locks such a key together with a second form of it that is the
 * same on all instances.
 * <li>If a method overrides the annotated one, the expression may also use the parameter
 * names of the overriding method. Where both methods use the same name, the parameter of
 * the annotated method takes precedence.
 * <li>On Spring Boot 3.5, the expression cannot read the properties of a value inside an
 * {@code Optional} argument.
 * <li>With a typo such as {@code #order.idd}, the application fails to start. If the
 * declared type of the argument is an interface or an abstract class, the library can
 * only find the typo when the method is called, and the call fails.
 * </ul>
 *
 * <h2>Keys that the caller already holds</h2>
 * <p>
 * If a transaction calls {@code transfer(7, 8)} and then {@code transfer(7, 9)}, the
 * second call shares key 7 and acquires key 9. The same applies to nested calls. Keys
 * that were acquired together are released together, when their last user ends. Key 7
 * keeps its fencing token, and fenced transactions and requests to other services use
 * each key's own token.
 * <p>
 * The second call holds key 7 while it waits for key 9, so it can deadlock. In that call,
 * {@code Lease.current()} reports the higher of the two tokens, and the next holder of
 * the other key may get a lower token. In a nested call that locks only one of the keys,
 * {@code Lease.current()} has that key's own token.
 * <p>
 * Key 9 is taken after the transaction has read data. On MySQL and MariaDB, use
 * {@code READ COMMITTED} or lock all keys before the transaction begins, or updates can
 * be lost. With JPA, flush between the calls. The library warns in both cases.
 *
 * <h2>Overriding the times</h2>
 * <p>
 * If the name of a lock contains dots, put it in brackets, as in
 * {@code lock.locks.[my.name].wait-time}.
 * <p>
 * An environment variable such as {@code LOCK_LOCKS_NIGHTLYREPORT_WAITTIME} applies to a
 * lock named {@code nightlyReport} or {@code nightly-report}, unless the application has
 * locks with both names. If you configure a name that no annotation uses, the library
 * reports it at startup, so that you notice a typo.
 *
 * <h2>The release</h2>
 * <p>
 * If the method throws and the release of the lock fails as well, the library adds that
 * failure to the method's exception as a suppressed exception. The library releases all
 * locks even after a {@code StackOverflowError} from a recursion.
 * <p>
 * A {@link #minHold()} also applies if the instance shuts down. If the instance crashes,
 * or the store does not answer within two seconds during the shutdown, the lock stays
 * taken for one lease time at most. If instances make the same call by their own clocks,
 * choose a minimum that is longer than the difference between those clocks.
 *
 * @see LeaderOnly
 */
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface DistributedLock {

	/**
	 * Alias for {@link #name()}.
	 * @return the name of the lock
	 */
	@AliasFor("name")
	String value() default "";

	/**
	 * The name of the lock, which is required. Methods with the same name and key exclude
	 * each other. A name consists of letters, digits and the characters {@code . _ - :}.
	 * It may contain <code>${…}</code> placeholders.
	 * @return the name of the lock
	 */
	@AliasFor("value")
	String name() default "";

	/**
	 * A SpEL expression that computes the key of the lock from the method's arguments, as
	 * with {@code @Cacheable}. Examples are {@code #order.id}, {@code #p0} and
	 * {@code #root.methodName}. Calls with different keys do not block each other. Keys
	 * are compared by {@code toString()}, not by {@code equals()}. If the result is a
	 * collection or an array, such as <code>{#from, #to}</code>, the call locks either
	 * all of its elements or none. A {@code byte[]} or {@code char[]} counts as a single
	 * key. If the key or one of its elements is {@code null} or blank, the call throws
	 * {@link IllegalLockKeyException}. The expression may contain <code>${…}</code>
	 * placeholders, which are resolved before it is parsed. Default: no key, so all calls
	 * share one lock.
	 * @return the key expression, or an empty string for no key
	 */
	String key() default "";

	/**
	 * Whether only the instances of this application compete for the lock, or all
	 * applications that use the same store.
	 * @return the scope of the lock
	 */
	LockScope scope() default LockScope.APPLICATION;

	/**
	 * How many calls may run at a time for each name and key, counted across all
	 * instances. A value from 2 to 100 turns the lock into a semaphore. Fencing needs a
	 * single holder, so the application fails to start if you combine several permits
	 * with a fenced {@code @Transactional} method. It also fails to start if you combine
	 * them with {@code @Scheduled}. While instances use different numbers, as during a
	 * deployment, the highest number applies.
	 * @return the number of permits, from 1 to
	 * {@value io.quorumlock.LeaseRequest#MAX_PERMITS}
	 */
	int permits() default 1;

	/**
	 * Makes the lock a read-write lock. Any number of {@code SHARED} calls run at the
	 * same time, and an {@code EXCLUSIVE} call runs alone. All methods with this lock
	 * name must use one of these two values, or the application fails to start.
	 * <p>
	 * A read-write lock has at most one key, no {@link #permits()} and no
	 * {@code @Scheduled} method. A shared call has no {@link #minHold()}, and it cannot
	 * make an exclusive call for the same key.
	 * @return how the call holds the lock
	 * @since 0.5.0
	 */
	LockAccess access() default LockAccess.PLAIN;

	/**
	 * How long the lock stays taken after its holder has crashed, such as {@code 30s}.
	 * This does not limit how long the method may run, because the library keeps renewing
	 * the lease. The value may contain <code>${…}</code> placeholders. Default:
	 * {@code lock.lease-time}.
	 * @return the lease time, with a unit
	 */
	String leaseTime() default "";

	/**
	 * How long a call waits for the lock while another caller holds it, such as
	 * {@code 500ms}. The value may contain <code>${…}</code> placeholders. Default:
	 * {@code lock.wait-time}, or no wait with {@code onContention = SKIP}.
	 * @return the wait time, with a unit
	 */
	String waitTime() default "";

	/**
	 * The longest time for which a call may hold the lock, such as {@code 10m}. After
	 * that time, the library gives the lock up even if the method is still running, and
	 * the lease counts as lost. The value may contain <code>${…}</code> placeholders.
	 * Default: {@code lock.max-hold}.
	 * @return the maximum hold time, with a unit
	 */
	String maxHold() default "";

	/**
	 * The shortest time for which the lock stays taken, even if the method ends earlier,
	 * such as {@code 5s}. Use it if all instances start a short task at about the same
	 * time, and an instance whose clock is behind must not repeat the task. A
	 * {@code @Scheduled} method does not need it. The value may contain <code>${…}</code>
	 * placeholders. Default: the lock is released when the method ends.
	 * @return the minimum hold time, with a unit
	 */
	String minHold() default "";

	/**
	 * What the call does if another caller still holds the lock at the end of the wait
	 * time.
	 * @return whether the call throws an exception or is skipped
	 */
	OnContention onContention() default OnContention.THROW;

	/**
	 * What the call does if the store is unavailable, so that the library can neither
	 * acquire the lock nor tell that it is taken.
	 * @return whether the call throws an exception or is skipped
	 */
	OnUnavailable onUnavailable() default OnUnavailable.THROW;

	/**
	 * What happens if a {@code @Scheduled} method has missed a run, which means that no
	 * instance ran it to its end for a scheduled time.
	 * @return whether a missed run is caught up or skipped
	 */
	OnMissed onMissed() default OnMissed.RUN;

	/**
	 * What happens to the running method if its lease is lost. With every value, the
	 * caller gets a {@link io.quorumlock.LeaseLostException} instead of the result.
	 * @return whether the method continues, is interrupted or is cancelled
	 */
	OnLeaseLost onLeaseLost() default OnLeaseLost.CONTINUE;

	/**
	 * What happens to the running method if its lease is lost.
	 * @return signal, interrupt or cancel
	 * @deprecated since 0.3.0 in favor of {@link #onLeaseLost()}
	 */
	@Deprecated(since = "0.3.0")
	OnLost onLost() default OnLost.UNSET;

	/**
	 * The name of a method of the same class that provides the result if the lock cannot
	 * be acquired. The library calls it, without the lock, instead of throwing
	 * {@link io.quorumlock.LockNotAcquiredException} or
	 * {@link io.quorumlock.QuorumUnavailableException}. The fallback method must have the
	 * same return type and the same parameters as the annotated method. It may have one
	 * more parameter at the end for the exception, and is then called only for exceptions
	 * of that type. A call that is skipped does not use the fallback.
	 * @return the name of the fallback method, or an empty string for none
	 */
	String fallbackMethod() default "";

}
