package io.quorumlock.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.core.annotation.AliasFor;

/**
 * Runs the annotated method only on the instance that is the leader of a role. On all
 * other instances, the followers, a call is skipped by default.
 * <p>
 * A role is a name for which the instances of your application elect one leader. Each
 * instance joins the election when the application is ready. In this example, only the
 * leader of the role {@code reports} writes the report: <pre>
 * &#064;LeaderOnly("reports")
 * &#064;Scheduled(cron = "0 0 6 * * *")
 * public void writeReport() {
 *     // ...
 * }
 * </pre>
 * <p>
 * Each call runs under a <em>work lease</em>, which ties the call to the leader's term.
 * {@link io.quorumlock.Lease#current()} returns that lease, and its fencing token is the
 * number of the term. A planned hand-over of the role waits for running calls to end, for
 * at most {@code lock.leader.drain-timeout}. If the work lease is lost before the method
 * ends, the caller gets a {@link io.quorumlock.LeaseLostException}.
 * <p>
 * <strong>The annotation only works on calls from other beans</strong>, because it relies
 * on a Spring proxy, as {@code @Transactional} does. If you annotate a private, final or
 * static method, the application fails to start. It also fails to start if Spring calls
 * the method only during startup, as with an {@code ApplicationRunner}, because the
 * instance cannot be the leader yet. Use {@link #runOnGrant()} for such work.
 * <p>
 * The application also fails to start if the name of the role is not valid, if a method
 * with {@code runOnGrant} has parameters, or if a method has a {@code fallbackMethod} but
 * is skipped on followers.
 * <p>
 * You can also put the annotation in these places:
 * <ul>
 * <li>On a class or an interface, it applies to all public methods, including inherited
 * ones, except {@code equals}, {@code hashCode} and {@code toString}. An annotation on a
 * method takes precedence. It does not apply to a getter that a listener annotation of
 * the class reads, as in <code>#{__listener.topic}</code>. If the annotation of the class
 * names a {@link #fallbackMethod()}, write one overload of that method for the parameters
 * of each public method. These overloads must not be public.
 * <li>On a Kafka, RabbitMQ or JMS listener, it lets the listener container run only while
 * this instance is the leader. A message that arrives after the leadership has ended goes
 * back to the broker. For other listeners, see
 * {@code io.quorumlock.listener.LeaderContainers}.
 * </ul>
 * <p>
 * The following rules say when a call begins and ends:
 * <ul>
 * <li>Right after this instance has joined the election, a call waits up to five seconds
 * for the outcome. A {@code Mono} or {@code Flux} waits without blocking. Any other
 * method, even one that returns a {@code CompletableFuture}, blocks its caller. It
 * therefore does not wait on a thread that must not block, such as an event loop of
 * WebFlux. There, the instance counts as a follower until it has won the election.
 * <li>If the method returns a {@code CompletableFuture} or
 * {@link java.util.concurrent.CompletionStage}, the call lasts until the future
 * completes.
 * <li>If the method returns a {@code Mono}, a {@code Flux} or another reactive type, the
 * work lease is acquired for each subscription. It is released when the publisher
 * completes, fails or is cancelled.
 * <li>If the method calls another method for the same role on the same thread, both calls
 * share one work lease. The inner call therefore runs even if the role is about to be
 * handed over.
 * <li>If the caller has already begun a transaction, the work lease is by default kept
 * until that transaction is complete (see the property {@code lock.transaction}).
 * </ul>
 * <p>
 * Return types, lost leases, exceptions, fallbacks and transactions work as they do for
 * {@link DistributedLock}, except that {@link #onLeaseLost()} is {@code CANCEL} by
 * default, which interrupts a method with a plain result. If a method has both
 * annotations, the library checks the leadership first, so followers do not compete for
 * the lock. {@code Lease.current()} then returns the lease of the lock.
 * <p>
 * A follower counts each call that it skips in the meter {@code lock.leader.skipped}. It
 * logs nothing, except for one warning if it sees that the leader does not make the same
 * call. Writing {@code onFollower = SKIP} ends that warning. With
 * {@link OnFollower#THROW}, the call fails with a {@link NotLeaderException} that names
 * the role and its leader. If the method returns a future, a {@code Mono} or a
 * {@code Flux}, that result fails with the exception.
 * <p>
 * A scheduled method with {@code onMissed = OnMissed.SKIP} simply runs whenever the
 * scheduler calls it on the leader. The library saves no runs for such a method. You
 * cannot pause it as a job, but you can pause its role.
 * <p>
 * With {@link #runOnGrant()}, the call runs on a thread of its own and does not depend on
 * any schedule. With {@code lock.leader.warm-up}, it begins after the warm-up. If the
 * instance has lost the role again by then, the method is not called. If the method
 * throws, the library logs the exception, and does not call it again in the same term.
 * Use this attribute instead of a {@code CommandLineRunner}, the {@code start()} method
 * of a {@code Lifecycle}, or a listener for {@code ApplicationReadyEvent}.
 *
 * @see DistributedLock
 */
@Target({ ElementType.METHOD, ElementType.TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface LeaderOnly {

	/** The role that is used if the annotation names none. */
	String DEFAULT_ROLE = "default";

	/**
	 * Alias for {@link #role()}.
	 * @return the name of the role
	 */
	@AliasFor("role")
	String value() default "";

	/**
	 * The name of the role whose leader runs the method. A name consists of letters,
	 * digits and the characters {@code . _ - :}. It may contain <code>${…}</code>
	 * placeholders. If you give no name, the role is {@value #DEFAULT_ROLE}.
	 * @return the name of the role
	 */
	@AliasFor("value")
	String role() default "";

	/**
	 * What a call does on an instance that is not the leader. Message listeners are a
	 * special case, because a skipped call would lose the message. A listener throws an
	 * exception unless you set {@code SKIP} explicitly, and Kafka, RabbitMQ and JMS
	 * listeners are never skipped. An endpoint of Spring Integration is skipped, and
	 * causes a warning at startup unless you set this attribute.
	 * @return whether the call is skipped or throws an exception
	 */
	OnFollower onFollower() default OnFollower.SKIP;

	/**
	 * What happens if a {@code @Scheduled} method has missed a run, which means that no
	 * leader ran it to its end for a scheduled time.
	 * @return whether a missed run is caught up or skipped
	 */
	OnMissed onMissed() default OnMissed.RUN;

	/**
	 * What happens to the running method if its work lease is lost, for example because
	 * this instance is no longer the leader. With every value, the caller gets a
	 * {@link io.quorumlock.LeaseLostException} instead of the result. A Kafka, RabbitMQ
	 * or JMS listener with manual acknowledgement is interrupted only if you set
	 * {@code INTERRUPT}.
	 * @return whether the method continues, is interrupted or is cancelled
	 */
	OnLeaseLost onLeaseLost() default OnLeaseLost.CANCEL;

	/**
	 * What happens to the running method if its work lease is lost.
	 * @return cancel, interrupt or wait
	 * @deprecated since 0.3.0 in favor of {@link #onLeaseLost()}
	 */
	@Deprecated(since = "0.3.0")
	OnLoss onLoss() default OnLoss.UNSET;

	/**
	 * The name of a method of the same class that provides the result on an instance that
	 * is not the leader. The library calls it, without a work lease, instead of throwing
	 * {@link NotLeaderException}. The fallback method must have the same return type and
	 * the same parameters as the annotated method. It may have one more parameter at the
	 * end for the exception. You must also set {@code onFollower = THROW}, because a call
	 * that is skipped does not use the fallback.
	 * @return the name of the fallback method, or an empty string for none
	 */
	String fallbackMethod() default "";

	/**
	 * Whether the library also calls the method once each time this instance becomes the
	 * leader of the role. The method must have no parameters.
	 * @return {@code true} to call the method at the beginning of each term
	 */
	boolean runOnGrant() default false;

}
