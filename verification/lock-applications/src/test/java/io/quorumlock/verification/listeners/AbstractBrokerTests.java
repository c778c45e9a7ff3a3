package io.quorumlock.verification.listeners;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.quorumlock.LockManager;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.listener.LeaderContainers;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.LocksDisabledAutoConfiguration;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLease;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.listener.ContainerProbe;
import io.quorumlock.spring.listener.EndpointRegistrations;
import io.quorumlock.spring.listener.FakeContainer;
import io.quorumlock.spring.listener.RoleContainers;
import io.quorumlock.testkit.Await;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;

import org.springframework.aop.Advisor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.Ordered;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a {@code @LeaderOnly} listener does on every broker. The broker is real, and the
 * test decides who leads.
 */
abstract class AbstractBrokerTests {

	final FakeLeaderElection election = new FakeLeaderElection();

	final Inbox inbox = new Inbox();

	final String queue = "orders-" + UUID.randomUUID();

	/** Adds the broker and Spring Boot's support for it. */
	abstract ApplicationContextRunner withBroker(ApplicationContextRunner runner);

	/** A bean with one listener method for the queue, without an id. */
	abstract Class<?> listener();

	/** The same with {@code autoStartup = "false"}, or settings that have that effect. */
	abstract ApplicationContextRunner withoutAutoStartup(ApplicationContextRunner runner);

	abstract void send(ApplicationContext context, String... messages);

	abstract SmartLifecycle registry(ApplicationContext context);

	abstract Collection<? extends SmartLifecycle> containers(ApplicationContext context);

	boolean takesMessages(SmartLifecycle container) {
		return container.isRunning();
	}

	/** Waits until the container has reacted to a planned hand-over. */
	void awaitHandOver(ApplicationContext context) {
		Await.until("the container stops", () -> !takesMessages(container(context)));
	}

	@Test
	void backlogWaitsForTheLeader() {
		assertThat(warningsOf(application(listener()))).isEmpty();
		backlogWaitsForTheLeader(application(listener()));
	}

	@Test
	void handOverWaitsForThePresentMessageAndLeavesTheOthers() {
		handOverLeavesTheOtherMessages(UnaryOperator.identity());
	}

	final void handOverLeavesTheOtherMessages(UnaryOperator<ApplicationContextRunner> settings) {
		CompletableFuture<Void> begun = new CompletableFuture<>();
		CompletableFuture<Void> done = new CompletableFuture<>();
		this.inbox.during = (message) -> {
			begun.complete(null);
			done.join();
		};
		settings.apply(application(listener())).run((context) -> {
			send(context, "1", "2", "3");
			lead();
			Await.until("the first message arrives", begun::isDone);
			this.election.led.clear();
			awaitHandOver(context);
			assertThat(this.election.permits).isNotEmpty();
			done.complete(null);
			Await.until("the role is free", this.election.permits::isEmpty);
			assertThat(this.inbox.handled).containsExactly("1");
			// The former leader is still alive, and must have let go of the messages
			FakeLeaderElection next = new FakeLeaderElection();
			next.led.add("orders");
			settings.apply(application(next)).withBean(listener()).run((other) -> awaitHandled("2", "3"));
			assertThat(this.inbox.handled).containsExactlyInAnyOrder("1", "2", "3");
		});
	}

	@Test
	void messageSurvivesTheLossOfTheRole() {
		messageSurvivesTheLossOfTheRole(application(listener()));
	}

	@Test
	void containerWithoutAutoStartupRunsOnlyWhenAsked() {
		lead();
		withoutAutoStartup(application(listener())).run((context) -> {
			LeaderContainers containers = context.getBean(LeaderContainers.class);
			FakeContainer other = new FakeContainer();
			containers.add("orders", other);
			Await.until("another container of the role runs", other::isRunning);
			send(context, "1");
			assertThat(container(context).isRunning()).isFalse();
			containers.start(container(context));
			awaitHandled("1");
		});
	}

	@Test
	void lazyListenerDoesNotStartOnAFollower() {
		application(this.election).withBean("lazy", listener().asSubclass(Object.class), new Object[0])
			.withInitializer((context) -> context
				.addBeanFactoryPostProcessor((beans) -> beans.getBeanDefinition("lazy").setLazyInit(true)))
			.run((context) -> {
				assertThat(containers(context)).isEmpty();
				context.getBean("lazy");
				assertThat(container(context).isRunning()).isFalse();
				send(context, "1");
				lead();
				awaitHandled("1");
			});
	}

	@Test
	void restartOfTheContextLeavesTheMessagesToTheLeader() {
		application(listener()).run((context) -> {
			context.stop();
			context.start();
			Await.until("the container is stopped", () -> !container(context).isRunning());
			send(context, "1");
			lead();
			awaitHandled("1");
		});
	}

	@Test
	void registryStopsAndStartsTheContainerOfTheLeader() {
		lead();
		application(listener()).run((context) -> {
			send(context, "0");
			awaitHandled("0");
			registry(context).stop();
			Await.until("the permit is returned", this.election.permits::isEmpty);
			send(context, "1");
			registry(context).start();
			awaitHandled("1");
		});
	}

	@Test
	void registryThatWasStoppedOnAFollowerStaysStoppedOnTheLeader() {
		application(listener()).run((context) -> {
			registry(context).stop();
			lead();
			probe(context).follow();
			assertThat(container(context).isRunning()).isFalse();
			assertThat(context.getBean(RoleContainers.class).stopped("orders")).isEmpty();
			send(context, "1");
			registry(context).start();
			awaitHandled("1");
		});
	}

	@Test
	void containerRunsAsUsualWithoutLocks() {
		application(listener()).withPropertyValues("lock.enabled=false").run((context) -> {
			assertThat(container(context).isRunning()).isTrue();
			send(context, "1");
			awaitHandled("1");
		});
	}

	final void backlogWaitsForTheLeader(ApplicationContextRunner application) {
		application.run((context) -> {
			send(context, "1", "2");
			assertThat(containers(context)).isNotEmpty().noneMatch(SmartLifecycle::isRunning);
			lead();
			awaitHandled("1", "2");
		});
	}

	/**
	 * The role is lost just before the listener gets message 2, and again while it works
	 * on message 4, which then fails.
	 */
	final void messageSurvivesTheLossOfTheRole(ApplicationContextRunner application) {
		AtomicBoolean lost = new AtomicBoolean();
		this.inbox.before = once("2", () -> lose(lost));
		this.inbox.during = once("4", () -> {
			lose(lost);
			throw new IllegalStateException("The work was interrupted");
		});
		lead();
		application.run((context) -> {
			for (List<String> messages : List.of(List.of("1", "2"), List.of("3", "4", "5"))) {
				send(context, messages.toArray(String[]::new));
				Await.until("the role is lost", lost::get);
				lost.set(false);
				Await.until("the containers have stopped", this.election.permits::isEmpty);
				assertThat(this.inbox.handled).doesNotContain(messages.get(1));
				lead();
				Await.until("the messages are handled or given up",
						() -> this.inbox.handled.containsAll(messages) || !this.inbox.givenUp.isEmpty());
				assertThat(this.inbox.givenUp).isEmpty();
			}
		});
	}

	/** The message fails once by itself, and the role is lost during its only retry. */
	final void messageSurvivesTheLossOfTheRoleInItsLastRetry(ApplicationContextRunner application) {
		AtomicInteger calls = new AtomicInteger();
		AtomicBoolean lost = new AtomicBoolean();
		this.inbox.during = (message) -> {
			if (calls.incrementAndGet() == 2) {
				lose(lost);
			}
			Assert.state(calls.get() > 2, "A passing failure");
		};
		lead();
		application.run((context) -> {
			send(context, "1");
			Await.until("the role is lost", lost::get);
			Await.until("the containers have stopped", this.election.permits::isEmpty);
			assertThat(this.inbox.givenUp).isEmpty();
			lead();
			awaitHandled("1");
		});
	}

	/** Returns whether the loss of the role interrupts the listener. */
	final boolean isInterruptedByALoss(ApplicationContextRunner application) {
		CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
		this.inbox.during = (message) -> {
			lose(new AtomicBoolean());
			interrupted.complete(Thread.interrupted());
		};
		lead();
		application.run((context) -> {
			send(context, "1");
			Await.until("the message arrives", interrupted::isDone);
		});
		return interrupted.join();
	}

	static ContainerProbe probe(ApplicationContext context) {
		return new ContainerProbe(context.getBean(RoleContainers.class), "orders");
	}

	/** A failure that has nothing to do with the role reaches the error handling. */
	final void ordinaryFailureIsGivenUp(ApplicationContextRunner application) {
		this.inbox.during = (message) -> {
			if (message.equals("bad")) {
				throw new IllegalStateException("A bad message");
			}
		};
		lead();
		application.run((context) -> {
			send(context, "bad", "good");
			awaitHandled("good");
			Await.until("the bad message is given up", () -> this.inbox.givenUp, (seen) -> seen.contains("bad"));
		});
	}

	final List<String> warningsOf(ApplicationContextRunner application) {
		try (Warnings warnings = new Warnings(EndpointRegistrations.class)) {
			application.run((context) -> assertThat(context).hasNotFailed());
			return warnings.messages();
		}
	}

	final ApplicationContextRunner application(Class<?> listener) {
		return application(this.election).withBean(listener);
	}

	private ApplicationContextRunner application(FakeLeaderElection leaders) {
		return withBroker(new ApplicationContextRunner())
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class,
					LocksDisabledAutoConfiguration.class))
			.withPropertyValues("queue=" + this.queue)
			.withBean(LockManager.class, FakeLockManager::new)
			.withBean(LeaderElection.class, () -> leaders)
			.withBean(Inbox.class, () -> this.inbox)
			.withBean(Advisor.class, this::beforeTheRoleIsChecked,
					(definition) -> definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE));
	}

	private Advisor beforeTheRoleIsChecked() {
		DefaultPointcutAdvisor advisor = new DefaultPointcutAdvisor(
				AnnotationMatchingPointcut.forMethodAnnotation(LeaderOnly.class), (MethodInterceptor) (call) -> {
					Object payload = call.getArguments()[0];
					((payload instanceof List<?> batch) ? batch.stream() : Stream.of(payload))
						.forEach((message) -> this.inbox.before.accept(message.toString()));
					return call.proceed();
				});
		advisor.setOrder(Ordered.HIGHEST_PRECEDENCE);
		return advisor;
	}

	final void lead() {
		this.election.led.add("orders");
	}

	final void lose(AtomicBoolean lost) {
		this.election.led.clear();
		this.election.permits.forEach(FakeLease::lose);
		lost.set(true);
	}

	final void awaitHandled(String... messages) {
		Await.until(List.of(messages) + " are handled", () -> this.inbox.handled.containsAll(List.of(messages)));
	}

	final SmartLifecycle container(ApplicationContext context) {
		assertThat(containers(context)).hasSize(1);
		return containers(context).iterator().next();
	}

	static Consumer<String> once(String expected, Runnable action) {
		AtomicBoolean done = new AtomicBoolean();
		return (message) -> {
			if (message.equals(expected) && done.compareAndSet(false, true)) {
				action.run();
			}
		};
	}

}
