package io.quorumlock.records.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import io.quorumlock.records.node.RecordStore.Stored;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.testing.MemoryRecords;
import io.quorumlock.records.testing.VirtualInstance;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.fail;

/** What a call costs, and what happens at the limits of a record. */
@Tag("gate")
class RecordVoterTests {

	private static final SessionId A = new SessionId("a");

	private static final Duration LEASE = Duration.ofSeconds(30);

	private static final Operation RELEASE = new Operation.Release(A, 1, "n");

	private final MemoryRecords records = new MemoryRecords();

	private final VirtualInstance a = new VirtualInstance(this.records.client(), () -> 0, new NodeRules(),
			Duration.ZERO)
		.open(A, LEASE);

	@Test
	void knownNameCostsOneRequestAndOneMoreAfterARest() {
		this.a.takeRequests();
		this.a.acquire(A, 5);
		assertThat(this.a.takeRequests()).as("a new name").isEqualTo(2);
		this.a.run(1, List.of(RELEASE, new Operation.Acquire(A, 1, "n", 6, 1, false)));
		assertThat(this.a.takeRequests()).as("a release and the next acquire").isEqualTo(1);
		this.a.advance(VirtualInstance.A_MOMENT);
		this.a.run(RELEASE);
		assertThat(this.a.takeRequests()).as("after a rest").isEqualTo(2);
	}

	@Test
	void renewalWithItsStatusQueryCostsTwoRequests() {
		this.a.advance(Duration.ofSeconds(10));
		this.a.takeRequests();
		this.a.run(1, List.of(new Operation.QueryStatus(LEASE.toMillis()), new Operation.Renew(A, LEASE.toMillis())));
		assertThat(this.a.takeRequests()).isEqualTo(2);
	}

	@Test
	void renewalAfterAFailureWaitsForOneReadOnly() {
		this.a.voter().open();
		this.a.beforeWrite((writes) -> {
			throw new RecordStoreException(NodeProblem.Kind.SILENT, "no answer", null);
		});
		assertThatExceptionOfType(RecordStoreException.class).isThrownBy(() -> this.a.acquire(A, 5));
		this.a.takeRequests();
		this.a.beforeList(() -> fail("The sessions were listed"));
		this.a.voter().open();
		assertThat(this.a.run(new Operation.Renew(A, LEASE.toMillis()))).isEqualTo(new Answer.Ok());
		assertThat(this.a.takeRequests()).as("the marker, and the two requests of the renewal").isEqualTo(3);
	}

	@Test
	void grantThatWasOnlyReadIsWrittenAgain() {
		SessionId id = new SessionId("b");
		VirtualInstance b = new VirtualInstance(this.records.client(), () -> 0, new NodeRules(), Duration.ZERO);
		Operation waiting = new Operation.Acquire(id, 1, "n", 6, 1, true);
		this.a.acquire(A, 5);
		b.open(id, LEASE).run(waiting);
		this.a.run(RELEASE);
		String handedOver = this.records.records().get("nn").version();
		assertThat(b.run(waiting)).isEqualTo(new Answer.Granted());
		assertThat(this.records.records().get("nn").version()).isNotEqualTo(handedOver);
	}

	@Test
	void waiterStopsContendingForAHotName() {
		SessionId id = new SessionId("b");
		this.a.open(id, LEASE).acquire(id, 5);
		keepRewritingTheName(Duration.ZERO);
		assertThat(this.a.run(new Operation.Acquire(A, 1, "n", 6, 1, true))).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void conflictsOnASlowStoreHoldTheWorkerUpOnlyBriefly() {
		this.a.acquire(A, 5);
		keepRewritingTheName(Duration.ofMillis(300));
		this.a.takeRequests();
		assertThat(this.a.run(RELEASE)).isInstanceOf(Answer.Failed.class);
		assertThat(this.a.takeRequests()).isLessThan(20);
	}

	private void keepRewritingTheName(Duration delay) {
		this.a.beforeWrite((writes) -> {
			Stored stored = this.records.records().get("nn");
			this.records.write(List.of(new Write("nn", stored.version(), stored.text())));
			this.a.advance(delay);
			keepRewritingTheName(delay);
		});
	}

	@Test
	void valueBeyondTheLimitOfARecordIsRefusedUntilOthersExpire() {
		this.a.acquire(A, 5);
		List<Answer> answers = this.a.run(1, IntStream.range(0, 70).mapToObj((i) -> save("n", "key" + i)).toList());
		assertThat(answers.subList(0, 60)).containsOnly(new Answer.Ok());
		assertThat(answers.get(69)).isInstanceOfSatisfying(Answer.Failed.class,
				(failed) -> assertThat(failed.reason()).contains("512 KiB", "fewer checkpoints"));
		this.a.advance(Duration.ofSeconds(1));
		assertThat(this.a.run(save("n", "key69"))).isEqualTo(new Answer.Ok());
		assertThat(this.records.records().get("nn").text()).hasSizeLessThan(9000);
	}

	@Test
	void largeRecordsAreWrittenInSeveralRequests() {
		List<Operation> operations = new ArrayList<>();
		for (String name : List.of("p", "q", "r", "s")) {
			operations.add(new Operation.Acquire(A, 1, name, 5, 1, false));
			IntStream.range(0, 40).forEach((i) -> operations.add(save(name, "key" + i)));
		}
		assertThat(this.a.run(1, operations)).containsOnly(new Answer.Granted(), new Answer.Ok());
		assertThat(this.records.records()).containsKeys("np", "nq", "nr", "ns");
	}

	@ParameterizedTest
	@CsvSource({ "v2 anything, newer version", "v1 p1anted, is damaged" })
	void unreadableNameFailsAloneAndIsNeverChanged(String text, String reason) {
		this.records.write(List.of(new Write("nn", null, text)));
		List<Answer> answers = this.a.run(1, List.of(new Operation.Acquire(A, 1, "n", 5, 1, false),
				new Operation.Acquire(A, 2, "other", 5, 1, false)));
		assertThat(answers.get(0)).isInstanceOfSatisfying(Answer.Failed.class,
				(failed) -> assertThat(failed.reason()).contains(reason).doesNotContain("p1anted"));
		assertThat(answers.get(1)).isEqualTo(new Answer.Granted());
		this.a.advance(Duration.ofDays(9));
		this.a.voter().purge("");
		assertThat(this.records.records().get("nn").text()).isEqualTo(text);
	}

	@Test
	void nameOfAnUnreadableSessionIsNotTaken() {
		this.a.acquire(A, 5);
		this.records.write(List.of(new Write("sa", this.records.records().get("sa").version(), "v2 anything")));
		SessionId id = new SessionId("b");
		VirtualInstance b = new VirtualInstance(this.records.client(), () -> 0, new NodeRules(), Duration.ZERO);
		b.voter().sweep();
		b.advance(Duration.ofDays(9));
		b.voter().sweep();
		b.voter().purge("");
		assertThat(b.open(id, LEASE).acquire(id, 6)).isInstanceOf(Answer.Failed.class);
		assertThat(b.run(new Operation.ListHeld("", Operation.ListHeld.BEGINNING))).isInstanceOf(Answer.Failed.class);
	}

	private static Operation save(String name, String key) {
		return new Operation.SaveValue(A, 1, name, key, new SavedValue(5, 0, "x".repeat(8000)), 1000);
	}

}
