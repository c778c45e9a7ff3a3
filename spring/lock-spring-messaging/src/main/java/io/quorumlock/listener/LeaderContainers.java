package io.quorumlock.listener;

import io.quorumlock.annotation.LeaderOnly;

import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;

/**
 * Runs containers only while this instance leads a role. The containers of Kafka,
 * RabbitMQ and JMS listeners with {@link LeaderOnly @LeaderOnly} are added automatically.
 * Use this bean for any other {@link Lifecycle}, such as the container of an SQS or
 * Pulsar listener.
 * <p>
 * <strong>Amazon SQS.</strong> The property
 * {@code spring.cloud.aws.sqs.listener.auto-startup} applies to all SQS listeners. If
 * your application has other SQS listeners, do not set the property. Give the leader's
 * listener a container factory of its own instead, with {@code autoStartup(false)} among
 * its options.
 * <p>
 * <strong>Spring Cloud Stream.</strong> Take the following steps:
 * <ol>
 * <li>Implement the {@code Consumer} in a class, and put {@code @LeaderOnly} on its
 * {@code accept} method. If you put the annotation on the {@code @Bean} method, the
 * application fails to start. The function must take one message at a time. If it takes a
 * {@code Flux}, the library leaves its binding stopped, and logs an error.</li>
 * <li>Give the binding a {@code group}, which is the same on all instances. Spring Cloud
 * Stream does not start a stopped binding that has none.</li>
 * <li>Set {@code consumer.auto-startup=false} for the binding.</li>
 * <li>Listen to {@code BindingCreatedEvent}, and {@link #add} its source if that
 * {@code Binding} has the name of your binding. Do not ask
 * {@code BindingsLifecycleController} for the binding, because it never returns one that
 * is made late, after the broker was down at startup.</li>
 * <li>With the Kafka binder, also define a {@code ListenerContainerCustomizer} that calls
 * {@code setStopImmediate(true)} on the container's properties. Otherwise, the container
 * works through all records of its last poll before it stops. If that takes longer than
 * {@code lock.leader.drain-timeout}, you can lose a record even in a planned
 * hand-over.</li>
 * </ol>
 * <p>
 * <strong>Stopped containers.</strong> The methods {@link #start} and {@link #stop}
 * affect only the instance on which you call them. The {@code start()} and {@code stop()}
 * methods of Spring's listener registry also work on leaders and followers. A listener
 * with {@code autoStartup = "false"} stays stopped until you start it.
 * <p>
 * Unless you have stopped a container through this bean or the registry, the leader lists
 * it under {@code stoppedContainers} in the {@code leadership} health indicator, and
 * counts it in the meter {@code lock.leader.containers.stopped}. The indicator is
 * {@code DOWN} if the container cannot start, or if a Kafka or RabbitMQ container has
 * stopped after an error.
 * <p>
 * The bean also exists with {@code lock.enabled=false}. The containers then run on every
 * instance. All methods may be called from any thread.
 *
 * @since 0.4.0
 */
public interface LeaderContainers {

	/**
	 * Starts a container whenever this instance becomes the leader of a role, and stops
	 * it when the role is handed over or lost. A planned hand-over waits until the
	 * container has stopped, which a {@link SmartLifecycle} reports through its callback.
	 * The instance campaigns for the role once it accepts traffic.
	 * <p>
	 * Switch off the container's own automatic startup. Otherwise it consumes on every
	 * instance until it is added here.
	 * @param role the role, made of letters, digits and {@code . _ - :}
	 * @param container the container
	 * @throws IllegalArgumentException if the name of the role is not legal, or if the
	 * container has been added before
	 */
	void add(String role, Lifecycle container);

	/**
	 * Stops a container and keeps it stopped, even if this instance becomes the leader
	 * later. This method does not wait for the messages that are being handled.
	 * <p>
	 * On the leader, calling {@link Lifecycle#stop()} on the container has the same
	 * effect. On a follower, it has no effect, because the container is not running
	 * there.
	 * @param container a container that was added here or belongs to a
	 * {@code @LeaderOnly} listener
	 * @throws IllegalArgumentException if the container does not follow a role
	 */
	void stop(Lifecycle container);

	/**
	 * Allows a container to run that was stopped, or whose automatic startup is switched
	 * off. On the leader, the container starts at once. On a follower, it starts when
	 * that instance becomes the leader.
	 * @param container a container that was added here or belongs to a
	 * {@code @LeaderOnly} listener
	 * @throws IllegalArgumentException if the container does not follow a role
	 */
	void start(Lifecycle container);

}
