package io.quorumlock.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.quorumlock.LockScope;

import org.springframework.core.annotation.AliasFor;

/**
 * Runs the method on one instance at a time per name and key. The lock is renewed while
 * the method runs. If the lease is lost before the method ends, the call throws
 * {@link io.quorumlock.LeaseLostException}.
 * <ul>
 * <li>If the method is also {@code @Transactional}, the lock is acquired before the
 * transaction begins and released after the commit. Within a transaction that the caller
 * has begun, the lock is kept until that transaction is complete, see
 * {@code lock.transaction}.
 * <li>If the method returns a {@link java.util.concurrent.CompletionStage}, the lock is
 * held until that stage is complete, even if the caller cancels the future it got.
 * <li>If the method returns a publisher, the lock is acquired on subscription and
 * released when the publisher completes, fails or is cancelled. Work that a cancelled
 * subscription does not end, such as a blocking call, continues without the lock: return
 * a stage for it.
 * <li>A suspending function of Kotlin holds the lock until it has ended, even if it is
 * cancelled. {@link io.quorumlock.Lease#current()} finds the lease in the whole function
 * and in its child coroutines.
 * <li>If the method calls another one with the same lock on the same thread or in the
 * same coroutine, both share one lease.
 * <li>If the method is also {@code @Scheduled}, it runs on one instance each time it is
 * due, and all other instances skip it without waiting. This needs neither
 * {@link #onContention()} nor {@link #minHold()}. See {@link #onMissed()} for runs that
 * were missed. Calls by other code than the scheduler run the method as usual.
 * <li>If the method is also {@code @Cacheable}, cached values are returned without the
 * lock.
 * </ul>
 * {@code lock.locks.<name>.*} overrides the times for a name. In observe mode, see
 * {@code lock.mode}, the method runs even without the lock.
 * <p>
 * Takes effect on calls from other beans, through the proxy: private, final and static
 * methods are refused when the application starts.
 */
@Target({ ElementType.METHOD, ElementType.ANNOTATION_TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface DistributedLock {

	/**
	 * Alias for {@link #name()}.
	 * @return the name
	 */
	@AliasFor("name")
	String value() default "";

	/**
	 * The name of the lock: letters, digits and {@code . _ - :}. May contain
	 * <code>${…}</code>.
	 * @return the name
	 */
	@AliasFor("value")
	String name() default "";

	/**
	 * A SpEL expression over the arguments, as with {@code @Cacheable}, such as
	 * {@code #order.id}, {@code #p0} or {@code #root.methodName}. Calls with different
	 * keys do not block each other. A collection or an array, such as <code>{#from,
	 * #to}</code>, locks all its elements at once, or none. But a {@code byte[]} or
	 * {@code char[]} is one key. May contain <code>${…}</code>, which is resolved before
	 * the expression is parsed. A key that is {@code null} or blank, or has such an
	 * element, is refused. Default: the name alone is locked.
	 * @return the expression
	 */
	String key() default "";

	/**
	 * The applications that compete for the lock.
	 * @return this application, or all applications on the same nodes
	 */
	LockScope scope() default LockScope.APPLICATION;

	/**
	 * How many calls may run at a time per name and key, on all instances together. The
	 * tokens of calls that run side by side fence nothing, so more than one permit is
	 * refused for a method whose transaction would be fenced, and for a scheduled one.
	 * While instances disagree on the number, the highest one counts.
	 * @return from 1 to {@value io.quorumlock.LeaseRequest#MAX_PERMITS}
	 */
	int permits() default 1;

	/**
	 * How long the lock stays taken after its holder has died, such as {@code 30s}. May
	 * contain <code>${…}</code>. Default: {@code lock.lease-time}.
	 * @return the duration
	 */
	String leaseTime() default "";

	/**
	 * How long to wait while another holder has the lock, such as {@code 500ms}. May
	 * contain <code>${…}</code>. Default: {@code lock.wait-time} with
	 * {@link OnContention#THROW}, one attempt with {@link OnContention#SKIP}.
	 * @return the duration
	 */
	String waitTime() default "";

	/**
	 * The time after which the lock is given up even if the method still runs, such as
	 * {@code 10m}. May contain <code>${…}</code>. Default: {@code lock.max-hold}.
	 * @return the duration
	 */
	String maxHold() default "";

	/**
	 * The shortest time for which the lock stays taken, such as {@code 5s}, for jobs that
	 * take less time than the clocks of the instances differ. May contain
	 * <code>${…}</code>. Default: the lock is free when the method ends.
	 * @return the duration
	 */
	String minHold() default "";

	/**
	 * What to do if another holder keeps the lock until the wait ends.
	 * @return throw or skip
	 */
	OnContention onContention() default OnContention.THROW;

	/**
	 * What to do if too few nodes answer until the wait ends.
	 * @return throw or skip
	 */
	OnUnavailable onUnavailable() default OnUnavailable.THROW;

	/**
	 * What to do if the method is {@code @Scheduled}, and no instance has run it when it
	 * was due.
	 * @return run or skip
	 */
	OnMissed onMissed() default OnMissed.RUN;

	/**
	 * What happens to the method if its lease is lost while it runs.
	 * @return continue, interrupt or cancel
	 */
	OnLeaseLost onLeaseLost() default OnLeaseLost.CONTINUE;

	/**
	 * What happens to the method if its lease is lost while it runs.
	 * @return signal, interrupt or cancel
	 * @deprecated since 0.3.0 in favor of {@link #onLeaseLost()}
	 */
	@Deprecated(since = "0.3.0")
	OnLost onLost() default OnLost.UNSET;

	/**
	 * The name of a method of the same class that is called, without the lock, instead of
	 * throwing {@link io.quorumlock.LockNotAcquiredException} or
	 * {@link io.quorumlock.QuorumUnavailableException}. It has the same return type and
	 * the same parameters, optionally followed by one for the exception; if it has that,
	 * it is called only for exceptions of this type.
	 * @return the name of the method, empty for none
	 */
	String fallbackMethod() default "";

}
