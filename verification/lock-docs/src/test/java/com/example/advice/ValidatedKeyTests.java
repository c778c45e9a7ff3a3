package com.example.advice;

import java.util.List;

import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.IllegalLockKeyException;
import io.quorumlock.test.TestLocks;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.validation.autoconfigure.ValidationAutoConfiguration;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.method.MethodValidationException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests that the lock does not hide the violations of a {@code @Validated} bean. */
class ValidatedKeyTests {

	private final ApplicationContextRunner runner = RetryOrder.application()
		.withConfiguration(AutoConfigurations.of(ValidationAutoConfiguration.class))
		.withBean(Orders.class);

	@Test
	void violationTakesPrecedenceOverAnIllegalKey() {
		this.runner.run((context) -> {
			Orders orders = context.getBean(Orders.class);
			List<Runnable> calls = List.of(() -> orders.pay(null, 1), () -> orders.pay(" ", 1),
					() -> orders.place(null), () -> orders.place(new Order(null)), () -> orders.ship(List.of()),
					() -> orders.byRegion("x"), () -> orders.later(null).block());
			calls
				.forEach((call) -> assertThatExceptionOfType(ConstraintViolationException.class).isThrownBy(call::run));
			assertThat(orders.runs()).isZero();
		});
	}

	@Test
	void violationHasTheTypeThatTheApplicationHasChosen() {
		this.runner.withPropertyValues("spring.validation.method.adapt-constraint-violations=true")
			.run((context) -> assertThatExceptionOfType(MethodValidationException.class)
				.isThrownBy(() -> context.getBean(Orders.class).pay(null, 1)));
	}

	@Test
	void illegalKeyWithoutAViolationIsRefusedAndTheMethodDoesNotRun() {
		this.runner.withBean(NotValidated.class).run((context) -> {
			Orders orders = context.getBean(Orders.class);
			assertThatExceptionOfType(IllegalLockKeyException.class).isThrownBy(() -> orders.pay("x".repeat(1001), 1));
			assertThat(orders.runs()).isZero();
			assertThatExceptionOfType(IllegalLockKeyException.class)
				.isThrownBy(() -> context.getBean(NotValidated.class).pay(null));
		});
	}

	@Test
	void legalKeyIsValidatedInsideTheLock() {
		this.runner.run((context) -> {
			Orders orders = context.getBean(Orders.class);
			assertThatExceptionOfType(ConstraintViolationException.class).isThrownBy(() -> orders.pay("7", -1));
			context.getBean(TestLocks.class).holdElsewhere("orders", "7");
			assertThatExceptionOfType(LockNotAcquiredException.class).isThrownBy(() -> orders.pay("7", -1));
		});
	}

	public record Order(@NotBlank String id) {
	}

	@Validated
	static class Orders {

		private int runs;

		@DistributedLock(name = "orders", key = "#id", waitTime = "0s")
		public void pay(@NotBlank String id, @Positive int amount) {
			this.runs++;
		}

		@DistributedLock(name = "orders", key = "#order.id")
		public void place(@NotNull @Valid Order order) {
			this.runs++;
		}

		@DistributedLock(name = "orders", key = "#ids")
		public void ship(@Size(min = 1, max = 100) List<String> ids) {
			this.runs++;
		}

		@DistributedLock(name = "regions", key = "#code.substring(0, 2)")
		public void byRegion(@Size(min = 2) String code) {
			this.runs++;
		}

		@DistributedLock(name = "orders", key = "#id")
		public Mono<String> later(@NotBlank String id) {
			this.runs++;
			return Mono.just(id);
		}

		public int runs() {
			return this.runs;
		}

	}

	static class NotValidated {

		@DistributedLock(name = "orders", key = "#id")
		public void pay(@NotBlank String id) {
		}

	}

}
