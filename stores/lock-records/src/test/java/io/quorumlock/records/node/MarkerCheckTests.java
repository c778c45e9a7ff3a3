package io.quorumlock.records.node;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.worker.PendingOperation;
import io.quorumlock.records.node.RecordStore.Clock;
import io.quorumlock.records.node.RecordStore.Reading;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.records.testing.ForwardingStore;
import io.quorumlock.records.testing.MemoryRecords;
import io.quorumlock.testing.ManualTicker;
import io.quorumlock.time.Entropy;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** When a store is taken for new, for emptied and for restored. */
class MarkerCheckTests {

	private static final Duration LEASE = Duration.ofSeconds(30);

	private final MemoryRecords records = new MemoryRecords();

	private final ManualTicker time = new ManualTicker();

	private Runnable duringProbation = () -> {
	};

	@Test
	void newStoreVotesAfterTheProbation() {
		assertThat(new Instance().status().voting()).isTrue();
		assertThat(this.time.nanos()).isEqualTo(MarkerCheck.PROBATION.toNanos());
		assertThat(new Instance().status().voting()).isTrue();
		assertThat(this.time.nanos()).as("only the first instance waits").isEqualTo(MarkerCheck.PROBATION.toNanos());
	}

	@Test
	void instancesThatStartTogetherCauseNoQuarantine() {
		Instance second = new Instance();
		this.duringProbation = () -> {
			this.duringProbation = () -> {
			};
			second.status();
		};
		assertThat(new Instance().status().voting()).isTrue();
		assertThat(second.status().voting()).isTrue();
	}

	@Test
	void storeWithSignsOfUseIsQuarantined() {
		Instance newcomer = new Instance();
		newcomer.wasUsed = true;
		requireQuarantine(newcomer, QuarantineCause.EMPTIED);
	}

	@Test
	void runningInstanceObjectsDuringTheProbation() {
		Instance running = running();
		this.records.wipe();
		this.duringProbation = running.voter::checkMarker;
		requireQuarantine(new Instance(), QuarantineCause.EMPTIED);
	}

	@Test
	void runningInstanceObjectsAfterTheProbationToo() {
		Instance running = running();
		this.records.wipe();
		Instance newcomer = running();
		requireQuarantine(running, QuarantineCause.EMPTIED);
		requireQuarantine(newcomer, QuarantineCause.EMPTIED);
	}

	@Test
	void storeThatWentBackIsQuarantinedOnceForAllWhoNoticeIt() {
		Instance first = running();
		Instance second = running();
		first.wentBack = true;
		second.wentBack = true;
		requireQuarantine(first, QuarantineCause.RESTORED);
		this.time.advance(Duration.ofSeconds(5));
		assertThat(second.status().incarnation()).isEqualTo(first.status().incarnation());
		assertThat(second.wentBack).isFalse();
	}

	@Test
	void conflictOverTheMarkerCausesNoSecondQuarantine() {
		Instance first = running();
		Instance second = running();
		first.wentBack = true;
		second.wentBack = true;
		long incarnation = first.status().incarnation();
		this.time.advance(Duration.ofSeconds(5));
		second.beforeWrite = first::status;
		assertThat(second.status().incarnation()).isEqualTo(incarnation);
	}

	@Test
	void emptiedStoreIsDatedByItsOwnClock() {
		Instance running = running();
		running.clock = new Clock("primary", this.time.wallMicros() + TimeUnit.MINUTES.toMicros(5));
		this.records.wipe();
		assertThat(running.status().incarnation()).isEqualTo(running.clock.micros());
	}

	@Test
	void restoredMarkerGetsTheLeaseTimeThatWasToldSince() {
		Instance running = running();
		Runnable restore = this.records.backup();
		running.run(new Operation.QueryStatus(600_000));
		running.status();
		restore.run();
		assertThat(running.status().remainingMillis()).isEqualTo(600_000);
	}

	@Test
	void clockThatIsSetBackBeginsAnIncarnation() {
		Instance running = new Instance();
		running.clock = new Clock("primary", this.time.wallMicros());
		running.status();
		running.clock = new Clock("primary", this.time.wallMicros() - 60_000_000);
		requireQuarantine(running, QuarantineCause.CLOCK_SET);
	}

	@Test
	void roughTimeOfTheStoreReplacesAClockThatIsFarOff() {
		Instance instance = new Instance();
		instance.clock = Clock.rough(this.time.wallMicros() - TimeUnit.HOURS.toMicros(5));
		assertThat(instance.status().nodeMicros()).isBetween(instance.clock.micros(),
				instance.clock.micros() + TimeUnit.SECONDS.toMicros(3));
	}

	private Instance running() {
		Instance instance = new Instance();
		assertThat(instance.status().voting()).isTrue();
		this.time.advance(Duration.ofSeconds(1));
		return instance;
	}

	private static void requireQuarantine(Instance instance, QuarantineCause cause) {
		Answer.VotingStatus status = instance.status();
		assertThat(status.cause()).isEqualTo(cause);
		assertThat(status.remainingMillis()).isEqualTo(LEASE.toMillis());
	}

	private final class Instance extends ForwardingStore {

		private final RecordVoter voter = new RecordVoter(this, new NodeRules(), MarkerCheckTests.this.time,
				Entropy.system(), (pause) -> {
					MarkerCheckTests.this.time.advance(pause);
					MarkerCheckTests.this.duringProbation.run();
				});

		private boolean wasUsed;

		private boolean wentBack;

		private Clock clock;

		private Runnable beforeWrite;

		Instance() {
			super(MarkerCheckTests.this.records.client());
		}

		Answer.VotingStatus status() {
			return (Answer.VotingStatus) run(new Operation.QueryStatus(LEASE.toMillis()));
		}

		Answer run(Operation operation) {
			List<PendingOperation> requests = PendingOperation.of(List.of(operation));
			this.voter.run(requests, 1);
			return PendingOperation.answers(requests).get(0);
		}

		@Override
		public Reading read(List<String> keys) {
			Reading found = super.read(keys);
			// Like MongoDB, a store with an exact clock tells the time only with a record
			boolean isSilent = found.records().isEmpty() && this.clock != null && !this.clock.name().isEmpty();
			return new Reading(found.records(), this.wentBack ? "" : found.origin(), isSilent ? null : this.clock);
		}

		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			Runnable step = this.beforeWrite;
			this.beforeWrite = null;
			if (step != null) {
				step.run();
			}
			Written written = super.write(writes, thenRead);
			this.wentBack &= !written.versions().containsKey(MARKER);
			return written;
		}

		@Override
		public boolean wasUsed() {
			return this.wasUsed;
		}

	}

}
