package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.Checkpoint;
import io.quorumlock.LeaseScope;
import io.quorumlock.LockName;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.node.SavedText;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.method.call.ForwardingLease;
import io.quorumlock.time.Ticker;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.support.StaticListableBeanFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the lease of a scheduled method does when the method has ended.
 */
class ScheduledLeaseTests {

	private final List<String> events = new ArrayList<>();

	private final AtomicBoolean ending = new AtomicBoolean();

	@Test
	void runIsSavedAgainIfTooFewNodesHaveConfirmedIt() throws Exception {
		lease(2).close();
		assertThat(this.events).containsExactly("not saved", "not saved", "saved", "released");
	}

	@Test
	void runThatFailsAsTheApplicationEndsIsLeftToAnotherInstance() throws Exception {
		ScheduledLease lease = lease(0);
		this.ending.set(true);
		lease.failed(new InterruptedException());
		lease.close();
		assertThat(this.events).containsExactly("released");
	}

	@Test
	void runThatHadFailedBeforeTheApplicationEndedIsSaved() throws Exception {
		ScheduledLease lease = lease(0);
		lease.failed(new IllegalStateException());
		this.ending.set(true);
		lease.close();
		assertThat(this.events).containsExactly("saved", "released");
	}

	private ScheduledLease lease(int failures) throws NoSuchMethodException {
		Schedule hourly = new Schedule.Rate(Duration.ofHours(1));
		JobState job = new JobState(new ScheduledJob("Jobs.run", List.of(hourly), OnMissed.RUN), null,
				new BeanMethod("jobs", Runnable.class.getMethod("run")));
		ScheduledRun run = new ScheduledRun(Instant.EPOCH, Optional.empty());
		ScheduledRuns runs = new ScheduledRuns(new StaticListableBeanFactory(),
				new JobStore(() -> null, Ticker.system()), false, this.ending::get);
		return new ScheduledLease(new UnconfirmedLease(failures), job, runs, run);
	}

	/**
	 * A lease whose checkpoint can only be saved after some attempts.
	 */
	private final class UnconfirmedLease extends ForwardingLease implements Checkpoint {

		private int failures;

		UnconfirmedLease(int failures) {
			super(LeaseScope.unlocked());
			this.failures = failures;
		}

		@Override
		public Checkpoint checkpoint(String name) {
			return name.startsWith(SavedText.RUNS) ? super.checkpoint(name) : this;
		}

		@Override
		public CompletionStage<Void> saveAsync(String text, Duration retention) {
			if (this.failures-- > 0) {
				ScheduledLeaseTests.this.events.add("not saved");
				return CompletableFuture.failedFuture(
						QuorumUnavailableException.ofCheckpoint(LockName.of("jobs"), Duration.ZERO, 2, List.of()));
			}
			ScheduledLeaseTests.this.events.add("saved");
			return CompletableFuture.completedFuture(null);
		}

		@Override
		public void save(String text, Duration retention) {
			saveAsync(text, retention).toCompletableFuture().join();
		}

		@Override
		public Optional<Saved> read() {
			return Optional.empty();
		}

		@Override
		public CompletionStage<Optional<Saved>> readAsync() {
			return CompletableFuture.completedFuture(read());
		}

		@Override
		public CompletionStage<Void> release() {
			ScheduledLeaseTests.this.events.add("released");
			return super.release();
		}

	}

}
