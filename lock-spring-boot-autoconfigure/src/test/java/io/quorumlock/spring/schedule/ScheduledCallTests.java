package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.Checkpoint;
import io.quorumlock.LeaseScope;
import io.quorumlock.LockName;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.node.SavedText;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.method.call.ForwardingLease;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.scheduling.support.CronExpression;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Whether a scheduled method runs, from what is saved of its last run.
 */
class ScheduledCallTests {

	private final ScheduledJob job = new ScheduledJob("Jobs.run", List.of(new Schedule.Rate(Duration.ofHours(1))),
			OnMissed.RUN);

	private final ScheduledRuns runs = new ScheduledRuns(new StaticListableBeanFactory(),
			new JobStore(() -> null, Ticker.system()), false, () -> false);

	private final AtomicInteger released = new AtomicInteger();

	@BeforeEach
	void schedule() throws NoSuchMethodException {
		this.runs.add(this.job, null, new BeanMethod("jobs", Runnable.class.getMethod("run")));
	}

	@Test
	void methodRunsIfNothingIsSaved() {
		assertThat(call(Trigger.SCHEDULER, null)).isNotNull();
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "OPERATOR")
	void methodIsLeftToTheNewerVersionThatHasSavedItsRun(Trigger trigger) {
		try (Warnings warnings = new Warnings(ScheduledCall.class)) {
			assertThat(call(trigger, "v2 whatever")).isNull();
			assertThat(call(trigger, "v2 whatever")).isNull();
			assertThat(this.released).hasValue(2);
			assertThat(warnings.messages()).singleElement()
				.asString()
				.startsWith("Scheduled method Jobs.run does not run on this instance, as its last run was saved by a "
						+ "newer version (format 2). Update this instance.");
		}
	}

	@Test
	void runThatIsMadeUpForSaysWhenItWasDue() {
		ScheduledJob yearly = new ScheduledJob("Jobs.yearly",
				List.of(new Schedule.Cron(CronExpression.parse("@yearly"), ZoneId.systemDefault())), OnMissed.RUN);
		this.runs.add(yearly, null, this.runs.state(this.job).method());
		Instant last = Instant.parse("2020-06-01T00:00:00Z");
		try (RecordedLog log = new RecordedLog(ScheduledCall.class.getName())) {
			ScheduledCall.of(this.runs, yearly, Trigger.START)
				.acquire(LockName.of("jobs"), () -> new SavedLease(new Run(last, last, last, last, "a").text()));
			assertThat(log.lines()).singleElement()
				.asString()
				.contains("Jobs.yearly was due at 2021-01-01T00:00", "runs now", "onMissed = SKIP");
		}
	}

	/** The way out after a downgrade. */
	@Test
	void personMayRunItAllTheSame() {
		assertThat(call(Trigger.OPERATOR, "v2 whatever")).isNotNull();
	}

	private @Nullable ForwardingLease call(Trigger trigger, @Nullable String saved) {
		ScheduledCall call = ScheduledCall.of(this.runs, this.job, trigger);
		return call.acquire(LockName.of("jobs"), () -> new SavedLease(saved));
	}

	/** A lease under which a text was saved. */
	private final class SavedLease extends ForwardingLease implements Checkpoint {

		private final @Nullable String saved;

		SavedLease(@Nullable String saved) {
			super(LeaseScope.unlocked());
			this.saved = saved;
		}

		@Override
		public Checkpoint checkpoint(String name) {
			return name.startsWith(SavedText.RUNS) ? super.checkpoint(name) : this;
		}

		@Override
		public Optional<Saved> read() {
			return Optional.ofNullable(this.saved).map((text) -> new Saved(text, Duration.ZERO));
		}

		@Override
		public void close() {
			ScheduledCallTests.this.released.incrementAndGet();
		}

		@Override
		public CompletionStage<Optional<Saved>> readAsync() {
			throw new UnsupportedOperationException();
		}

		@Override
		public void save(String text, Duration retention) {
			throw new UnsupportedOperationException();
		}

		@Override
		public CompletionStage<Void> saveAsync(String text, Duration retention) {
			throw new UnsupportedOperationException();
		}

	}

}
