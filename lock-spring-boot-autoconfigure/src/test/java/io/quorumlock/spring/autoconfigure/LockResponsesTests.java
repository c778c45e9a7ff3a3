package io.quorumlock.spring.autoconfigure;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.spring.fake.FakeLeaderElection;
import io.quorumlock.spring.fake.FakeLockManager;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.transaction.FenceTimeoutException;
import io.quorumlock.spring.transaction.TransactionTimedOutAtFenceException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.http.converter.autoconfigure.HttpMessageConvertersAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what a web client gets if a lock cannot be had.
 */
class LockResponsesTests {

	private final WebApplicationContextRunner runner = new WebApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DispatcherServletAutoConfiguration.class,
				JacksonAutoConfiguration.class, HttpMessageConvertersAutoConfiguration.class,
				WebMvcAutoConfiguration.class, LockAutoConfiguration.class))
		.withBean(FakeLockManager.class)
		.withBean(FakeLeaderElection.class)
		.withBean(Orders.class);

	@Test
	void contendedLockIsAConflictThatMayPass() {
		this.runner.run((context) -> {
			assertThat(MockMvcTester.from(context).get().uri("/contended")).hasStatus(409)
				.hasHeader("Retry-After", "1")
				.hasContentType(MediaType.APPLICATION_PROBLEM_JSON)
				.bodyText()
				.contains("Try again later")
				.doesNotContain("ada@example.org");
		});
	}

	@Test
	void missingQuorumIsAServiceThatIsUnavailable() {
		this.runner.run((context) -> assertThat(MockMvcTester.from(context).get().uri("/unavailable")).hasStatus(503)
			.hasHeader("Retry-After", "1")
			.hasContentType(MediaType.APPLICATION_PROBLEM_JSON));
	}

	@ParameterizedTest
	@ValueSource(strings = { "/fence", "/fence-timeout", "/fence-wrapped" })
	void transactionOfAFormerHolderIsAConflictWhoseSessionOnlyTheLogNames(String path) {
		this.runner.run((context) -> {
			try (Warnings warnings = new Warnings(LockResponses.class)) {
				assertThat(MockMvcTester.from(context).get().uri(path)).hasStatus(409)
					.hasHeader("Retry-After", "1")
					.hasContentType(MediaType.APPLICATION_PROBLEM_JSON)
					.bodyText()
					.contains("Try again later")
					.doesNotContain("kill 7");
				assertThat(warnings.messages()).singleElement().asString().contains("kill 7");
			}
		});
	}

	@Test
	void lockTimeoutOfTheApplicationIsLeftAlone() {
		this.runner.run((context) -> assertThat(MockMvcTester.from(context).get().uri("/own")).hasFailed());
	}

	@Test
	void needsNoTransactions() {
		this.runner
			.withClassLoader(new FilteredClassLoader("org.springframework.dao", "org.springframework.transaction"))
			.run((context) -> assertThat(context).hasSingleBean(ServletLockAdvice.class)
				.doesNotHaveBean(TransactionalServletLockAdvice.class));
	}

	@Test
	void applicationThatHandlesTheExceptionItselfComesFirst() {
		this.runner.withBean(OwnHandler.class)
			.run((context) -> assertThat(List.of("/contended", "/fence"))
				.allSatisfy((path) -> assertThat(MockMvcTester.from(context).get().uri(path)).hasStatus(418)));
	}

	@Test
	void canBeSwitchedOff() {
		this.runner.withPropertyValues("lock.problemdetails.enabled=false")
			.run((context) -> assertThat(List.of("/contended", "/fence"))
				.allSatisfy((path) -> assertThat(MockMvcTester.from(context).get().uri(path)).hasFailed()));
	}

	@Test
	void isThereInWebApplicationsOnly() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class))
			.withBean(FakeLockManager.class)
			.withBean(FakeLeaderElection.class)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(ServletLockAdvice.class));
	}

	@Test
	void isNotNeededWithoutTheWeb() {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class))
			.withClassLoader(new FilteredClassLoader("org.springframework.web", "org.springframework.http"))
			.withBean(FakeLockManager.class)
			.withBean(FakeLeaderElection.class)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@RestController
	static class Orders {

		@GetMapping("/contended")
		String contended() {
			throw new LockNotAcquiredException(LockName.of("orders", "ada@example.org"), Duration.ofSeconds(5));
		}

		@GetMapping("/unavailable")
		String unavailable() {
			throw new QuorumUnavailableException(LockName.of("orders"), Duration.ofSeconds(5), 2, List.of());
		}

		@GetMapping("/fence")
		String fence() {
			throw new FenceTimeoutException("kill 7", new SQLException());
		}

		@GetMapping("/fence-timeout")
		String fenceTimeout() {
			throw new TransactionTimedOutAtFenceException("kill 7", new SQLException());
		}

		@GetMapping("/fence-wrapped")
		String fenceWrapped() {
			throw new IllegalStateException(new FenceTimeoutException("kill 7", new SQLException()));
		}

		@GetMapping("/own")
		String own() {
			throw new CannotAcquireLockException("A row of the application is locked");
		}

	}

	@ControllerAdvice
	static class OwnHandler {

		@ExceptionHandler
		ResponseEntity<String> handle(Exception ex) {
			return ResponseEntity.status(418).build();
		}

	}

}
