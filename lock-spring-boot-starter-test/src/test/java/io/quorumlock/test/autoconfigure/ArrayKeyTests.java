package io.quorumlock.test.autoconfigure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.test.TestLocks;
import io.quorumlock.testing.RecordedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for an application whose keys are arrays of bytes.
 */
class ArrayKeyTests {

	private static final byte[] DIGEST = { 1, 2 };

	private static final String KEY = LockName.keyOf(DIGEST);

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, TestLocksAutoConfiguration.class,
				LockAutoConfiguration.class))
		.withBean(Documents.class);

	@ParameterizedTest
	@ValueSource(strings = { "1", "2" })
	void callTakesALegacyKeyThatIsFree(String taken) {
		this.runner.run((context) -> {
			context.getBean(TestLocks.class).holdElsewhere("documents", taken);
			assertThat(context.getBean(Documents.class).lock(DIGEST).keys()).containsExactly(KEY,
					taken.equals("1") ? "2" : "1");
		});
	}

	@Test
	void legacyKeysCanBeSwitchedOff() {
		this.runner.withPropertyValues("lock.former-array-keys=false").run((context) -> {
			context.getBean(TestLocks.class).holdElsewhere("documents", "1", "2");
			assertThat(context.getBean(Documents.class).lock(DIGEST).keys()).containsExactly(KEY);
		});
	}

	@ParameterizedTest
	@CsvSource({ "other=true, 1", "lock.former-array-keys=true, 0", "lock.former-array-keys=false, 0" })
	void firstArrayCausesAWarningUnlessThePropertyIsSet(String property, int warnings) {
		this.runner.withPropertyValues(property).run((context) -> {
			try (RecordedLog log = new RecordedLog("io.quorumlock.spring.lock")) {
				context.getBean(Documents.class).lockByName("report");
				assertThat(log.warnings()).isEmpty();
				context.getBean(Documents.class).lock(DIGEST);
				context.getBean(Documents.class).lock(new byte[] { 3 });
				assertThat(log.warnings()).hasSize(warnings)
					.allMatch((warning) -> warning.contains("Set lock.former-array-keys to false"));
			}
		});
	}

	@Test
	void instanceWithoutLegacyKeysIsExcluded() {
		this.runner.run((context) -> {
			context.getBean(TestLocks.class).holdElsewhere("documents", KEY);
			assertThatExceptionOfType(LockNotAcquiredException.class)
				.isThrownBy(() -> context.getBean(Documents.class).lock(DIGEST));
		});
	}

	@Test
	void nestedCallForAnEqualArraySharesTheLease() {
		this.runner.run((context) -> {
			Documents documents = context.getBean(Documents.class);
			documents.run(DIGEST, () -> assertThat(documents.lock(DIGEST.clone())).isSameAs(Lease.current().lock()));
		});
	}

	@Test
	void nestedCallSharesALegacyKeyThatItsCallerHolds() {
		this.runner.run((context) -> {
			Documents documents = context.getBean(Documents.class);
			byte[] inner = { 1 };
			documents.run(new byte[] { 1, 1 }, () -> documents.run(inner, () -> {
				assertThat(Lease.current().lock().keys()).containsExactly(LockName.keyOf(inner), "1");
				assertThat(documents.lock(inner)).isEqualTo(Lease.current().lock());
			}));
			assertThat(context.getBean(TestLocks.class).held()).isEmpty();
		});
	}

	@Test
	void checkpointIsFoundUnderAnotherLegacyKey() {
		this.runner.run((context) -> {
			Documents documents = context.getBean(Documents.class);
			documents.run(DIGEST, () -> Lease.current().checkpoint("page").save("17", Duration.ofDays(1)));
			context.getBean(TestLocks.class).holdElsewhere("documents", documents.lock(DIGEST).keys().get(1));
			documents.run(DIGEST, () -> assertThat(Lease.current().checkpoint("page").read()).isPresent());
		});
	}

	@Test
	void itemOfAJobIsOneKey() {
		this.runner.run((context) -> {
			List<LockName> locks = new ArrayList<>();
			context.getBean(Jobs.class)
				.forEach("documents", List.of(DIGEST, DIGEST.clone()), (item) -> locks.add(Lease.current().lock()));
			assertThat(locks).containsExactly(LockName.of("documents", KEY));
		});
	}

	static class Documents {

		@DistributedLock(name = "documents", key = "#p0")
		public void lockByName(String name) {
		}

		@DistributedLock(name = "documents", key = "#p0", waitTime = "0s")
		public LockName lock(byte[] digest) {
			return Lease.current().lock();
		}

		@DistributedLock(name = "documents", key = "#p0", waitTime = "0s")
		public void run(byte[] digest, Runnable work) {
			work.run();
		}

	}

}
