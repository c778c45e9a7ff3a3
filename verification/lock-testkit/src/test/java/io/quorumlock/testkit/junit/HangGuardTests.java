package io.quorumlock.testkit.junit;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class HangGuardTests {

	private static final Duration AT_ONCE = Duration.ofMillis(1);

	private final CompletableFuture<String> jvmEnded = new CompletableFuture<>();

	private final StringBuilder log = new StringBuilder();

	@Test
	void everyTestIsGuardedWithoutAskingForIt() {
		assertThat(Arrays.stream(new Throwable().getStackTrace()).map(StackTraceElement::getClassName))
			.contains(HangGuard.class.getName());
	}

	@Test
	void testThatEndsIsLeftAlone() throws Throwable {
		assertThat(guard(TestTimeouts.LIMIT).guard("quick", () -> "result")).isEqualTo("result");
		assertThat(this.jvmEnded).isNotDone();
	}

	@Test
	void testThatBlocksIsInterruptedAndFails() {
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> guard(AT_ONCE).guard("blocked", () -> {
			new CountDownLatch(1).await();
			return "never";
		})).withMessageStartingWith("blocked did not end").withCauseInstanceOf(InterruptedException.class);
		assertThat(this.log).contains("The threads were here", Thread.currentThread().getName());
	}

	@Test
	void jvmEndsIfTheTestIgnoresTheInterrupt() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> guard(AT_ONCE).guard("deaf", this.jvmEnded::join))
			.withMessageStartingWith("deaf did not end");
		assertThat(Thread.interrupted()).as("an interrupt for the next test").isFalse();
	}

	@Test
	void jvmEndsIfTheNextMethodNeverBegins() {
		guard(AT_ONCE).watchBetweenMethods("StuckTests");
		this.jvmEnded.join();
		assertThat(this.log).startsWith("The tests hang at StuckTests");
	}

	private HangGuard guard(Duration limit) {
		return new HangGuard(limit, this.log::append, () -> this.jvmEnded.complete("ended"));
	}

}
