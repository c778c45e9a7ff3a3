package io.quorumlock.records.node;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.worker.PendingOperation;
import io.quorumlock.records.node.RecordStore.Clock;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.testing.ForwardingStore;
import io.quorumlock.records.testing.Lifetimes;
import io.quorumlock.records.testing.MemoryRecords;
import io.quorumlock.testing.ManualTicker;
import io.quorumlock.time.Entropy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * When sessions and quarantines end for processes that all end at once, and so never see
 * any time pass. The time is virtual.
 */
class ShortProcessTests {

	private static final Duration LEASE = Duration.ofSeconds(30);

	private static final SessionId DEAD = new SessionId("dead");

	private final MemoryRecords records = new MemoryRecords();

	private final ManualTicker time = new ManualTicker();

	private final Lifetimes lifetimes = new Lifetimes(this.records, this.time);

	private Supplier<Clock> clock = () -> Clock.rough(this.time.wallMicros());

	private boolean keepsLifetimes;

	@Test
	void storeThatKeepsLifetimesEndsBothOnTime() {
		this.keepsLifetimes = true;
		dieInAQuarantine();
		assertThat(isOverAfter(LEASE.minusMillis(1))).isFalse();
		assertThat(isOverAfter(Duration.ofMillis(2))).isTrue();
		assertThat(this.records.records()).containsOnlyKeys("a", "nn", "q");
	}

	@Test
	void renewalStartsTheLifetimeAgain() {
		this.keepsLifetimes = true;
		Process holder = dieInAQuarantine();
		this.time.advance(Duration.ofSeconds(20));
		holder.run(new Operation.Renew(DEAD, LEASE.toMillis()));
		this.time.advance(LEASE.minusMillis(1));
		assertThat(new Process().isTaken()).isTrue();
	}

	@Test
	void prolongedQuarantineOutlastsItsFirstTimer() {
		this.keepsLifetimes = true;
		dieInAQuarantine().run(new Operation.QueryStatus(90_000));
		this.time.advance(Duration.ofSeconds(31));
		assertThat(new Process().votes()).isFalse();
		this.time.advance(Duration.ofSeconds(89));
		assertThat(new Process().votes()).isFalse();
		this.time.advance(Duration.ofSeconds(2));
		assertThat(new Process().votes()).isTrue();
	}

	@Test
	void instancesThatExpectALongerQuarantineAreToldOfItsEnd() {
		this.keepsLifetimes = true;
		dieInAQuarantine();
		this.time.advance(Duration.ofSeconds(31));
		Process next = new Process();
		next.voter.checkMarker();
		assertThat(next.voter.takeMessages()).anyMatch((message) -> message.text().equals(Incarnation.BORN));
	}

	@Test
	void keyOfSomebodyElseDoesNotGiveWayToTheNameOfATimer() {
		this.keepsLifetimes = true;
		this.records.write(List.of(new Write("q", null, "theirs")));
		dieInAQuarantine();
		assertThat(this.records.records().get("q").text()).isEqualTo("theirs");
	}

	@Test
	void withoutLifetimesBothEndOnceTheClocksCannotDifferThatMuch() {
		dieInAQuarantine();
		assertThat(isOverAfter(Duration.ofMinutes(60))).isFalse();
		assertThat(isOverAfter(Duration.ofSeconds(31))).isTrue();
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			# the new clock is ahead by, has been alone for, is read after [s], over
			0,    34, 34, true
			0,    33, 40, false
			3000, 29, 29, false
			3000, 34, 34, true
			-5,   36, 36, false
			3000, 0,  99, false
			""")
	void clockOfARestartedServerEndsWhatItHasOutlasted(int ahead, int alone, int after, boolean isOver) {
		this.clock = () -> new Clock("former", this.time.wallMicros());
		dieInAQuarantine();
		this.clock = () -> new Clock("next", this.time.wallMicros() + ahead * 1_000_000L, alone * 1_000_000L);
		assertThat(isOverAfter(Duration.ofSeconds(after))).isEqualTo(isOver);
	}

	/** Begins a quarantine and a session that holds a name, both for one lease time. */
	private Process dieInAQuarantine() {
		Process dead = new Process();
		assertThat(dead.votes()).isFalse();
		dead.run(new Operation.Open(DEAD, LEASE.toMillis(), "dead", "replies"));
		dead.run(new Operation.Regrant(DEAD, 1, "n", 5, 5));
		return dead;
	}

	private boolean isOverAfter(Duration pause) {
		this.time.advance(pause);
		boolean votes = new Process().votes();
		assertThat(new Process().isTaken()).as("the name is taken as long as the quarantine lasts").isEqualTo(!votes);
		return votes;
	}

	private final class Process extends ForwardingStore {

		private final RecordVoter voter = new RecordVoter(this, new NodeRules(), ShortProcessTests.this.time,
				Entropy.system(), ShortProcessTests.this.time::advance);

		Process() {
			super(ShortProcessTests.this.records.client());
		}

		boolean votes() {
			return ((Answer.VotingStatus) run(new Operation.QueryStatus(LEASE.toMillis()))).voting();
		}

		boolean isTaken() {
			return run(new Operation.QueryOwner("n")) instanceof Answer.Taken;
		}

		Answer run(Operation operation) {
			List<PendingOperation> requests = PendingOperation.of(List.of(operation));
			this.voter.run(requests, 1);
			return PendingOperation.answers(requests).get(0);
		}

		@Override
		public Reading read(List<String> keys) {
			ShortProcessTests.this.lifetimes.expire();
			Reading found = super.read(keys);
			return new Reading(found.records(), found.origin(), ShortProcessTests.this.clock.get());
		}

		@Override
		public Written write(List<Write> writes, List<String> thenRead) {
			Written written = super.write(writes, thenRead);
			if (keepsLifetimes()) {
				ShortProcessTests.this.lifetimes.note(writes, written.versions());
			}
			return written;
		}

		@Override
		public boolean keepsLifetimes() {
			return ShortProcessTests.this.keepsLifetimes;
		}

		@Override
		public boolean wasUsed() {
			return true;
		}

	}

}
