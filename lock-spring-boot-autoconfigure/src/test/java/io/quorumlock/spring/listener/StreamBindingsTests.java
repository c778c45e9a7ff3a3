package io.quorumlock.spring.listener;

import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

import io.quorumlock.LockManager;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.listener.LeaderContainers;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.stream.binder.Binding;
import org.springframework.cloud.stream.config.BindingServiceProperties;
import org.springframework.cloud.stream.function.BindableFunctionProxyFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for the bindings of Spring Cloud Stream that cannot follow a role. */
class StreamBindingsTests {

	private final BindingServiceProperties properties = new BindingServiceProperties();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class))
		.withBean(LockManager.class, FakeLockManager::new)
		.withBean(LeaderElection.class, FakeLeaderElection::new)
		.withBean(BindingServiceProperties.class, () -> this.properties)
		.withBean("refunds", Refunds.class)
		.withBean("refunds_binding", BindableFunctionProxyFactory.class,
				() -> new BindableFunctionProxyFactory("refunds", Set.of("refunds-in-0")));

	@Test
	void bindingOfAReactiveFunctionStaysStoppedEvenIfItIsAdded() {
		try (Warnings warnings = new Warnings("io.quorumlock.spring.listener")) {
			this.runner.withBean("orders", Orders.class)
				.withBean("orders_binding", BindableFunctionProxyFactory.class,
						() -> new BindableFunctionProxyFactory("decode|orders", Set.of("inbox")))
				.run((context) -> {
					assertThat(this.properties.getConsumerProperties("inbox").isAutoStartup()).isFalse();
					assertThat(this.properties.getConsumerProperties("refunds-in-0").isAutoStartup()).isTrue();
					RoleContainers containers = context.getBean(RoleContainers.class);
					Binding binding = new StoppedBinding("inbox");
					containers.add("orders", binding);
					containers.start(binding);
					assertThat(containers.hasAdded("orders")).isFalse();
				});
			assertThat(warnings.messages()).singleElement()
				.asString()
				.contains("'inbox' stays stopped", "Orders.apply(Flux)", "one message at a time");
		}
	}

	@Test
	void reactiveConsumerDoesNotEndTheStartup() {
		this.runner.withBean("audit", Audit.class)
			.withBean("audit_binding", BindableFunctionProxyFactory.class,
					() -> new BindableFunctionProxyFactory("audit", Set.of("audit-in-0")))
			.run((context) -> {
				context.getBean(Audit.class).accept(Flux.never());
				assertThat(this.properties.getConsumerProperties("audit-in-0").isAutoStartup()).isFalse();
			});
	}

	@Test
	void inputBindingNeedsAGroup() {
		try (Warnings warnings = new Warnings("io.quorumlock.spring.listener")) {
			this.runner.run((context) -> {
				LeaderContainers containers = context.getBean(LeaderContainers.class);
				containers.add("refunds", new StoppedBinding("refunds-in-0"));
				containers.add("refunds", new StoppedBinding("refunds-out-0"));
				this.properties.groups.put("refunds-in-0", "shop");
				containers.add("refunds", new StoppedBinding("refunds-in-0"));
			});
			assertThat(warnings.messages()).singleElement()
				.asString()
				.contains("Set spring.cloud.stream.bindings.refunds-in-0.group");
		}
	}

	static class Orders implements Function<Flux<String>, Flux<String>> {

		@Override
		@LeaderOnly("orders")
		public Flux<String> apply(Flux<String> orders) {
			return orders;
		}

	}

	static class Audit implements Consumer<Flux<String>> {

		@Override
		@LeaderOnly("audit")
		public void accept(Flux<String> events) {
		}

	}

	static class Refunds implements Consumer<String> {

		@Override
		@LeaderOnly("refunds")
		public void accept(String refund) {
		}

	}

	private record StoppedBinding(String getBindingName) implements Binding {

		@Override
		public void start() {
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

}
