package io.quorumlock.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.core.annotation.AliasFor;

/**
 * Runs the method only on the instance that leads a role. The application campaigns for
 * the role once it is ready. Each call takes a permit, which is its
 * {@link io.quorumlock.Lease#current() current lease} with the term as its token. A
 * planned hand-over of the role waits until the method has ended. If the permit is lost
 * before that, the call throws {@link io.quorumlock.LeaseLostException}.
 * <ul>
 * <li>If the method returns a {@link java.util.concurrent.CompletionStage}, it ends when
 * that stage is complete.
 * <li>If the method returns a publisher, the permit is acquired on subscription and
 * released when the publisher completes, fails or is cancelled.
 * <li>If the method calls another one for the same role on the same thread, both share
 * one permit, so the inner call runs even if the role is about to be handed over.
 * <li>Within a transaction that the caller has begun, the permit is kept until that
 * transaction is complete, see {@code lock.transaction}.
 * <li>On a Kafka, RabbitMQ or JMS listener, the container runs only while this instance
 * leads the role, and a message that arrives too late returns to the broker. For other
 * listeners, see {@code io.quorumlock.listener.LeaderContainers}.
 * <li>Just after the campaign has begun, a call waits for its outcome, for at most five
 * seconds.
 * <li>On a class, the annotation applies to all its public methods, including inherited
 * ones; an annotation on a method takes precedence.
 * </ul>
 * Takes effect on calls from other beans, through the proxy: private, final and static
 * methods are refused when the application starts. So are methods that Spring calls only
 * during the start, such as those of an {@code ApplicationRunner}, as no instance leads
 * yet: use {@link #runOnGrant()}.
 */
@Target({ ElementType.METHOD, ElementType.TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface LeaderOnly {

	/** The role if none is given. */
	String DEFAULT_ROLE = "default";

	/**
	 * Alias for {@link #role()}.
	 * @return the role
	 */
	@AliasFor("role")
	String value() default "";

	/**
	 * The role: letters, digits and {@code . _ - :}. May contain <code>${…}</code>. If
	 * empty, it is {@value #DEFAULT_ROLE}.
	 * @return the role
	 */
	@AliasFor("value")
	String role() default "";

	/**
	 * What to do on an instance that does not lead. Skipping a message listener would
	 * lose the message, so a listener throws unless {@code SKIP} is written out. The
	 * listeners of Kafka, RabbitMQ and JMS never skip.
	 * @return skip or throw
	 */
	OnFollower onFollower() default OnFollower.SKIP;

	/**
	 * What to do if the method is {@code @Scheduled}, and no leader has run it when it
	 * was due.
	 * @return run or skip
	 */
	OnMissed onMissed() default OnMissed.RUN;

	/**
	 * What happens to the method if its permit is lost while it runs.
	 * @return continue, interrupt or cancel
	 */
	OnLeaseLost onLeaseLost() default OnLeaseLost.CANCEL;

	/**
	 * What happens to the method if its permit is lost while it runs.
	 * @return cancel, interrupt or wait
	 * @deprecated since 0.3.0 in favor of {@link #onLeaseLost()}
	 */
	@Deprecated(since = "0.3.0")
	OnLoss onLoss() default OnLoss.UNSET;

	/**
	 * The name of a method of the same class that is called, without a permit, instead of
	 * throwing {@link NotLeaderException}. It has the same return type and the same
	 * parameters, optionally followed by one for the exception. Needs
	 * {@link OnFollower#THROW}, as a skipped method does not throw.
	 * @return the name of the method, empty for none
	 */
	String fallbackMethod() default "";

	/**
	 * Whether the method is also called once each time this instance becomes the leader
	 * of the role. For methods without parameters.
	 * @return {@code true} to call it at the beginning of each term
	 */
	boolean runOnGrant() default false;

}
