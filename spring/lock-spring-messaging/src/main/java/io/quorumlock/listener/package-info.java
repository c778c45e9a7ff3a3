/**
 * Runs message listener containers, and other components that can be started and stopped,
 * only on the leader. Begin with {@link LeaderContainers}.
 *
 * <h2>Kafka, RabbitMQ and JMS listeners</h2>
 * <p>
 * The library starts the container of a {@code @LeaderOnly} listener when this instance
 * becomes the leader, and never before, not even if there is only one instance. The
 * listener does not need an {@code id}. If the leader cannot start a container, it logs
 * an error and tries again every five seconds. It keeps its role in the meantime. With
 * {@code lock.enabled=false}, the containers run on every instance.
 * <p>
 * If the leader loses its role, the container acknowledges neither the current message
 * nor any later one. Your error handlers and recoverers do not get these messages, even
 * in the last retry, and a {@code fallbackMethod} is not called.
 * <p>
 * If the leader crashes or hangs, the next leader receives its messages once the broker
 * notices that the consumer is gone. Kafka notices that after {@code session.timeout.ms}
 * (45 seconds by default). RabbitMQ and ActiveMQ notice it when the connection closes or
 * times out.
 *
 * <h2>Listeners on a class</h2>
 * <p>
 * If {@code @KafkaListener} or {@code @RabbitListener} is on a class, put
 * {@code @LeaderOnly} on the class or on its {@code @KafkaHandler} or
 * {@code @RabbitHandler} methods. All handlers of the class share one container. If one
 * handler runs only on the leader, all of them do. If the handlers name different roles,
 * the application fails to start.
 *
 * <h2>Manual acknowledgement</h2>
 * <p>
 * A listener that acknowledges its own messages would take an interrupt for a failure,
 * and might give the message up. The library therefore lets it finish when the role is
 * lost, unless you set {@code onLeaseLost = OnLeaseLost.INTERRUPT}. On RabbitMQ, a
 * message that the listener rejects after the loss always returns to its queue. A JMS
 * listener acknowledges manually only if its method receives the JMS message or session
 * as a parameter.
 *
 * <h2>Asynchronous listeners</h2>
 * <p>
 * A listener is asynchronous if it returns a {@code Mono} or a {@code CompletableFuture},
 * or if it is a suspending function. A planned hand-over waits for the running calls of
 * such a listener. A Kafka container may stop before their acknowledgements arrive, and
 * the next leader then handles those records again.
 *
 * <h2>Kafka</h2>
 * <ul>
 * <li>If you use {@code @RetryableTopic}, the containers of the retry topics also run
 * only on the leader. A {@code @DltHandler} method runs on every instance, unless you put
 * {@code @LeaderOnly} on that method too.</li>
 * <li>The library changes the container: it sets {@code stopImmediate}, and wraps the
 * container's error handlers. On Spring Boot 3.5, it also sets {@code asyncAcks} for an
 * asynchronous listener with {@code @RetryableTopic}, or logs a warning if it cannot do
 * that safely.</li>
 * </ul>
 *
 * <h2>RabbitMQ</h2>
 * <p>
 * A quorum queue counts each message that a consumer returns as delivered. In a planned
 * hand-over or a shutdown, the container therefore first stops fetching, and finishes the
 * messages that it has prefetched. The instance still leads during that time, which
 * counts toward {@code lock.leader.drain-timeout}. At shutdown,
 * {@code spring.lifecycle.timeout-per-shutdown-phase} applies if it is shorter. The
 * container begins no message in the last quarter of the timeout. If messages are left,
 * it returns them and logs a warning. A planned hand-over still counts as one delivery of
 * the few messages that the broker is sending at that instant.
 * <ul>
 * <li>A listener that hangs in a hand-over is interrupted after the container's
 * {@code shutdownTimeout} (5 seconds by default), and its message is requeued. If it
 * acknowledges manually, it has the whole drain timeout instead.</li>
 * <li>If you prefer a quick hand-over, set
 * {@code spring.rabbitmq.listener.simple.force-stop=true}. The container then returns its
 * prefetched messages, as it always does when you stop it yourself, and its
 * {@code shutdownTimeout} applies to every listener.</li>
 * <li>The library changes the container: it sets {@code forceStop}, puts an advice in
 * front of the advice chain, and wraps Spring's retry interceptors. An advice that you
 * have written yourself still sees the exception if the role is lost, and the message is
 * requeued whatever that advice does.</li>
 * </ul>
 *
 * <h2>Other listeners</h2>
 * <p>
 * The library recognizes the listeners of Amazon SQS, Pulsar, Spring Cloud Stream and
 * Spring Modulith, and classes that implement the {@code MessageListener} interface of a
 * broker. On a follower, such a listener throws {@code NotLeaderException} instead of
 * being skipped, and the library logs a warning at startup. The broker may still discard
 * the message after several failed attempts, so add the container to
 * {@link LeaderContainers}.
 * <p>
 * With Spring Modulith, an event that a follower publishes remains incomplete, so let the
 * leader resubmit such events. Here, {@code incomplete} is Spring Modulith's
 * {@code IncompleteEventPublications} bean: <pre>
 * &#064;LeaderOnly(role = "inventory", onFollower = OnFollower.THROW)
 * &#064;ApplicationModuleListener
 * public void on(OrderPlaced event) {
 *     reserve(event);
 * }
 *
 * &#064;LeaderOnly("inventory")
 * &#064;Scheduled(fixedDelay = 10_000)
 * public void takeOverEvents() {
 *     this.incomplete.resubmitIncompletePublicationsOlderThan(Duration.ofMinutes(1));
 * }
 * </pre>
 * <p>
 * On a listener of Spring Modulith, writing {@code onFollower = OnFollower.THROW} removes
 * the warning at startup. Spring still logs the exception for each event that a follower
 * publishes. Plain {@code @EventListener} methods are different: followers simply skip
 * them.
 * <p>
 * If you do want followers to drop their messages, write
 * {@code onFollower = OnFollower.SKIP} explicitly. The library then logs one warning at
 * startup. In a native image, an explicit {@code SKIP} is ignored, and the listener
 * throws {@code NotLeaderException} on followers.
 */
@NullMarked
package io.quorumlock.listener;

import org.jspecify.annotations.NullMarked;
