package io.quorumlock.verification.listeners;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;

import io.awspring.cloud.sqs.annotation.SqsListener;
import io.quorumlock.Lease;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.NotLeaderException;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.listener.LeaderContainers;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.LocksDisabledAutoConfiguration;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.leader.LeaderInspection;
import io.quorumlock.spring.listener.FakeContainer;
import io.quorumlock.spring.listener.UnmanagedListenerCheck;
import io.quorumlock.spring.lock.advice.LockInspection;
import io.quorumlock.testkit.Await;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.integration.annotation.ServiceActivator;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.modulith.events.ApplicationModuleListener;
import org.springframework.transaction.event.TransactionalEventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for listeners whose container is not managed, and for {@link LeaderContainers}.
 */
class OtherListenersTests {

	private final FakeLeaderElection election = new FakeLeaderElection();

	private final FakeContainer container = new FakeContainer();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class,
				LocksDisabledAutoConfiguration.class))
		.withBean(LockManager.class, FakeLockManager::new)
		.withBean(LeaderElection.class, () -> this.election);

	@Test
	void followerThrowsUnlessTheAuthorHasWrittenSkip() {
		this.runner.withBean(Listeners.class).withBean(SkippingClass.class).run((context) -> {
			Listeners listeners = context.getBean(Listeners.class);
			List.<Runnable>of(listeners::sqs, () -> listeners.modulith("event"), () -> listeners.onMessage(null),
					listeners::jms, () -> listeners.skips("an overload"))
				.forEach((call) -> assertThatExceptionOfType(NotLeaderException.class).isThrownBy(call::run)
					.withMessageContaining("left to the next leader")
					.withMessageNotContaining("SKIP"));
			assertThat(listeners.skips()).isNull();
			assertThat(listeners.composed()).isNull();
			assertThat(context.getBean(SkippingClass.class).on()).isNull();
		});
	}

	@Test
	void plainEventListenersKeepSkipping() {
		this.runner.withBean(Events.class).run((context) -> {
			assertThat(context.getBean(Events.class).plain("event")).isNull();
			assertThat(context.getBean(Events.class).afterCommit("event")).isNull();
		});
	}

	@Test
	void warningsAtStartupNameTheRecipe() {
		try (Warnings warnings = new Warnings(UnmanagedListenerCheck.class)) {
			this.runner.withBean(Listeners.class).run(OtherListenersTests::ready);
			assertThat(warnings.messages()).hasSize(4)
				.anySatisfy((warning) -> assertThat(warning).contains("Listeners.sqs()",
						"LeaderContainers.add(\"orders\", container)"))
				.anySatisfy((warning) -> assertThat(warning).contains("Listeners.modulith(", "Resubmit"));
		}
	}

	@Test
	void recipeEndsTheWarning() {
		try (Warnings warnings = new Warnings(UnmanagedListenerCheck.class)) {
			this.runner.withBean(Listeners.class).run((context) -> {
				context.getBean(LeaderContainers.class).add("orders", this.container);
				ready(context);
			});
			assertThat(warnings.messages()).singleElement().asString().contains("Listeners.modulith(");
		}
	}

	@Test
	void listenerThatWasToldToSkipCausesOneWarning() {
		try (Warnings roles = new Warnings(LeaderInspection.class);
				Warnings locks = new Warnings(LockInspection.class)) {
			this.runner.withBean(SkippingClass.class)
				.withBean("one", Locked.class)
				.withBean("another", Locked.class)
				.run((context) -> assertThat(context).hasNotFailed());
			assertThat(roles.messages()).singleElement().asString().contains("SkippingClass.on()", "is lost");
			assertThat(locks.messages()).singleElement().asString().contains("Locked.skips()", "is lost");
		}
	}

	@Test
	void endpointOfSpringIntegrationCausesAWarningUnlessItsAuthorHasDecided() {
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			this.runner.withBean(Endpoints.class).run((context) -> {
				ready(context);
				assertThat(context.getBean(Endpoints.class).undecided()).isNull();
			});
			assertThat(warnings.messages()).singleElement()
				.asString()
				.contains("Endpoints.undecided()", "skipped and lost", "LeaderContainers.add(\"orders\", endpoint)");
		}
	}

	@Test
	void addedEndpointFinishesTheMessageThatItHasTaken() {
		this.runner.withBean(Endpoints.class).run((context) -> {
			context.getBean(LeaderContainers.class).add("orders", this.container);
			this.election.led.add("orders");
			Await.until("the endpoint runs", this.container::isRunning);
			this.election.led.clear();
			Await.until("the endpoint stops", () -> !this.container.isRunning());
			assertThat(context.getBean(Endpoints.class).throwing()).isEqualTo("ran");
			this.container.finishLastMessage();
		});
	}

	@Test
	void addedContainerFollowsItsRoleAndFinishesItsMessages() {
		this.runner.withBean(Listeners.class).run((context) -> {
			context.getBean(LeaderContainers.class).add("orders", this.container);
			this.election.led.add("orders");
			Await.until("the container runs", this.container::isRunning);
			this.election.led.clear();
			Await.until("the container stops", () -> !this.container.isRunning());
			Listeners listeners = context.getBean(Listeners.class);
			assertThat(listeners.sqs()).isEqualTo("held");
			assertThat(listeners.notAListener()).isNull();
			this.container.finishLastMessage();
			Await.until("the role is free", this.election.permits::isEmpty);
			assertThatExceptionOfType(NotLeaderException.class).isThrownBy(listeners::sqs);
		});
	}

	@Test
	void applicationCampaignsForAddedRolesOnceItIsReady() {
		this.runner.run((context) -> {
			LeaderContainers containers = context.getBean(LeaderContainers.class);
			containers.add("early", this.container);
			assertThat(this.election.campaigns).isEmpty();
			ready(context);
			containers.add("late", new FakeContainer());
			assertThat(this.election.campaigns).containsExactly("early", "late");
		});
	}

	@Test
	void mistakesSayWhatToChange() {
		this.runner.run((context) -> {
			LeaderContainers containers = context.getBean(LeaderContainers.class);
			assertThatIllegalArgumentException().isThrownBy(() -> containers.add("two words", this.container))
				.withMessageContaining("role");
			assertThatIllegalArgumentException().isThrownBy(() -> containers.stop(this.container))
				.withMessageContaining("add it to LeaderContainers first");
			containers.add("orders", this.container);
			assertThatIllegalArgumentException().isThrownBy(() -> containers.add("refunds", this.container))
				.withMessageContaining("Add it only once");
		});
	}

	@Test
	void addedContainerRunsWithTheApplicationIfLocksAreOff() {
		this.runner.withPropertyValues("lock.enabled=false").run((context) -> {
			LeaderContainers containers = context.getBean(LeaderContainers.class);
			containers.add("orders", this.container);
			assertThat(this.container.isRunning()).isTrue();
			containers.stop(this.container);
			assertThat(this.container.isRunning()).isFalse();
			containers.start(this.container);
		});
		assertThat(this.container.starts).hasValue(2);
		assertThat(this.container.isRunning()).isFalse();
	}

	@Test
	void noMessagingLibraryIsNeeded() {
		this.runner
			.withClassLoader(new FilteredClassLoader("org.springframework.kafka", "org.springframework.amqp",
					"org.springframework.jms"))
			.run((context) -> assertThat(context).hasSingleBean(LeaderContainers.class)
				.doesNotHaveBean("lockKafkaListeners")
				.doesNotHaveBean("lockRabbitListeners")
				.doesNotHaveBean("lockJmsListeners"));
	}

	private static void ready(AssertableApplicationContext context) {
		ConfigurableApplicationContext source = context
			.getSourceApplicationContext(ConfigurableApplicationContext.class);
		source.publishEvent(new ApplicationReadyEvent(new SpringApplication(), new String[0], source, Duration.ZERO));
		AvailabilityChangeEvent.publish(source, ReadinessState.ACCEPTING_TRAFFIC);
	}

	static class Listeners implements MessageListener {

		@LeaderOnly("orders")
		@SqsListener
		String sqs() {
			return Lease.current().isHeld() ? "held" : "not held";
		}

		@LeaderOnly("orders")
		@ApplicationModuleListener
		void modulith(String event) {
		}

		@Override
		@LeaderOnly("orders")
		public void onMessage(Message message) {
		}

		@LeaderOnly(role = "orders", onFollower = OnFollower.SKIP)
		@JmsListener(destination = "orders")
		void jms() {
		}

		@LeaderOnly(role = "orders", onFollower = OnFollower.SKIP)
		@SqsListener
		String skips() {
			return "ran";
		}

		@LeaderOnly("orders")
		@SqsListener
		void skips(String message) {
		}

		@Skipping
		@SqsListener
		String composed() {
			return "ran";
		}

		@LeaderOnly("orders")
		String notAListener() {
			return "ran";
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@LeaderOnly(onFollower = OnFollower.SKIP)
	@interface Skipping {

	}

	@LeaderOnly(onFollower = OnFollower.SKIP)
	static class SkippingClass {

		@SqsListener
		public String on() {
			return "ran";
		}

	}

	static class Endpoints {

		@LeaderOnly("orders")
		@ServiceActivator
		String undecided() {
			return "ran";
		}

		@LeaderOnly(role = "orders", onFollower = OnFollower.SKIP)
		@ServiceActivator
		void broadcast() {
		}

		@LeaderOnly(role = "orders", onFollower = OnFollower.THROW)
		@ServiceActivator
		String throwing() {
			return "ran";
		}

	}

	static class Events {

		@LeaderOnly
		@EventListener
		Integer plain(String event) {
			return 1;
		}

		@LeaderOnly
		@TransactionalEventListener
		Integer afterCommit(String event) {
			return 1;
		}

	}

	static class Locked {

		@DistributedLock(name = "orders", onContention = OnContention.SKIP)
		@JmsListener(destination = "orders")
		void skips() {
		}

		@DistributedLock(name = "orders")
		@JmsListener(destination = "orders")
		void waits() {
		}

		@DistributedLock(name = "orders", onContention = OnContention.SKIP)
		void notAListener() {
		}

	}

}
