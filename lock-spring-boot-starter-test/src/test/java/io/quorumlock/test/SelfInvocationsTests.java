package io.quorumlock.test;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import io.quorumlock.annotation.DistributedLock;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for {@link SelfInvocations}.
 */
class SelfInvocationsTests {

	@Test
	void namesCallerAndMethodOfEachForm() {
		new ApplicationContextRunner().withBean(Careless.class)
			.run((context) -> assertThat(catchThrowable(() -> SelfInvocations.assertNone(context)).getMessage().lines())
				.allMatch((line) -> line
					.contains("calls report() on 'this', so it runs without the lock 'report' for #tenant"))
				.map((line) -> line.replaceAll(".*Careless\\.(\\w+).*", "$1"))
				.containsExactlyInAnyOrder("withThis", "plain", "reference", "lambda", "anonymous", "inherited",
						"branches", "underAnother"));
	}

	@Test
	void acceptsOtherObjectsAndCallersWithTheSameLock() {
		assertThatNoException().isThrownBy(() -> SelfInvocations.assertNone(Careful.class));
	}

	static class Reports {

		@DistributedLock(name = "report", key = "#tenant")
		public void report(String tenant) {
		}

	}

	static class Base extends Reports {

		void inherited() {
			report("a");
		}

	}

	static class Careless extends Base {

		void withThis() {
			this.report("a");
		}

		void plain() {
			report("a");
		}

		void reference(List<String> tenants) {
			tenants.forEach(this::report);
		}

		void lambda(List<String> tenants) {
			tenants.forEach((tenant) -> report(tenant.strip()));
		}

		Thread anonymous() {
			return new Thread() {
				@Override
				public void run() {
					report("a");
				}
			};
		}

		void branches(long[] numbers, double share) {
			report((numbers[0]++ * 2.5 > share) ? String.format("%d", numbers[1] << 3) : switch (numbers.length) {
				case 1 -> "a" + share;
				default -> toString();
			});
		}

		@DistributedLock("another")
		void underAnother() {
			report("a");
		}

	}

	static class Careful extends Reports implements Consumer<String> {

		Careful self;

		void throughTheProxy(List<String> tenants, Careful other) {
			this.self.report(toString());
			tenants.forEach(this.self::report);
			tenants.forEach((tenant) -> other.report(tenant + this));
		}

		@Override
		@DistributedLock(name = "report", key = "#tenant")
		public void accept(String tenant) {
			Optional.ofNullable(tenant).ifPresent((each) -> help(each.strip()));
		}

		private void help(String tenant) {
			report(tenant);
		}

		@Override
		public void report(String tenant) {
			super.report(tenant.strip());
		}

	}

}
