package io.quorumlock.spring.autoconfigure;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import io.quorumlock.LockManager;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the end of the start does not hide that the lock engine has stopped. */
class BrokenLivenessTests {

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void instanceStaysBrokenAfterItsStart(boolean lazy) {
		try (ConfigurableApplicationContext context = shop().lazyInitialization(lazy).run()) {
			assertThat(context.getBean(ApplicationAvailability.class).getLivenessState())
				.isEqualTo(LivenessState.BROKEN);
			assertThat(context.getBean(Shop.class).seen).contains(LivenessState.CORRECT).endsWith(LivenessState.BROKEN);
		}
	}

	@Test
	void probeOfAParentContextStaysBroken() {
		try (ConfigurableApplicationContext parent = new AnnotationConfigApplicationContext(
				ApplicationAvailabilityAutoConfiguration.class);
				ConfigurableApplicationContext child = shop().parent(parent).run()) {
			assertThat(parent.getBean(ApplicationAvailability.class).getLivenessState())
				.isEqualTo(LivenessState.BROKEN);
		}
	}

	@Test
	void applicationMayCloseItselfOnceItHasStarted() {
		ApplicationListener<ApplicationEvent> closing = (event) -> {
			if (event instanceof ApplicationStartedEvent started) {
				started.getApplicationContext().close();
			}
		};
		assertThat(shop().listeners(closing).run().isActive()).isFalse();
	}

	private static SpringApplicationBuilder shop() {
		return new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE)
			.properties("spring.application.name=shop", "lock.jdbc.url=jdbc:h2:mem:" + UUID.randomUUID());
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ ApplicationAvailabilityAutoConfiguration.class, LockAutoConfiguration.class,
			JdbcLockAutoConfiguration.class })
	static class Shop {

		private final List<LivenessState> seen = new CopyOnWriteArrayList<>();

		private final LockManager locks;

		Shop(LockManager locks) {
			this.locks = locks;
		}

		@EventListener(ContextRefreshedEvent.class)
		void breakDown() {
			QuorumLockManager.internalsOf(this.locks).breakdown().report(new OutOfMemoryError("on purpose"));
			Await.until("the instance is broken", () -> this.seen.contains(LivenessState.BROKEN));
		}

		@EventListener
		void note(AvailabilityChangeEvent<LivenessState> event) {
			this.seen.add(event.getState());
		}

	}

}
