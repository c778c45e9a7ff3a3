package io.quorumlock.verification.listeners;

import io.quorumlock.LockManager;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.annotation.OnFollower;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.messaging.handler.invocation.InvocableHandlerMethod;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.context.request.ServletWebRequest;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for calls that a follower skips while it handles a message or a request. */
class SkippedInHandlerTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, LockAutoConfiguration.class))
		.withBean(LockManager.class, FakeLockManager::new)
		.withBean(LeaderElection.class, FakeLeaderElection::new)
		.withBean(Orders.class);

	@ParameterizedTest
	@CsvSource({ "message, ship, while a message was being handled",
			"message, count, while a message was being handled", "message, broadcast,",
			"request, ship, in a web request", "request, count,", "request, broadcast,", "other, ship," })
	void skippedCallCausesOneWarningIfNoOtherInstanceMakesIt(String caller, String method, String warning) {
		this.runner.run((context) -> {
			Orders orders = context.getBean(Orders.class);
			try (Warnings warnings = new Warnings("io.quorumlock")) {
				// The method has other callers too
				call("other", orders, method);
				for (int i = 0; i < 4; i++) {
					call(caller, orders, method);
				}
				assertThat(warnings.messages()).hasSize((warning != null) ? 1 : 0)
					.allSatisfy((message) -> assertThat(message).contains("Orders." + method + "()", warning));
			}
		});
	}

	private static void call(String caller, Orders orders, String method) throws Exception {
		switch (caller) {
			case "message" -> new InvocableHandlerMethod(orders, method).invoke(new GenericMessage<>("order"));
			case "request" -> new org.springframework.web.method.support.InvocableHandlerMethod(orders, method)
				.invokeForRequest(new ServletWebRequest(new MockHttpServletRequest()), null);
			default -> Orders.class.getMethod(method).invoke(orders);
		}
	}

	static class Orders {

		@LeaderOnly
		public void ship() {
		}

		@LeaderOnly
		public Integer count() {
			return 1;
		}

		@LeaderOnly(onFollower = OnFollower.SKIP)
		public void broadcast() {
		}

	}

}
