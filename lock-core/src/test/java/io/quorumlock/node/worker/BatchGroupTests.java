package io.quorumlock.node.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.worker.BatchQueue.Batch;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.SimulatedProcess;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link BatchGroup}, in virtual time. */
class BatchGroupTests {

	private static final Operation OPEN = new Operation.Open(new SessionId("s"), 1000, "holder", "replies");

	private static final Operation ACQUIRE = new Operation.Acquire(new SessionId("s"), 1, "free", 1, 1, false);

	private static final Operation QUERY = new Operation.QueryOwner("taken");

	private static final Operation LISTING = new Operation.ListHeld("", Operation.ListHeld.BEGINNING);

	private final World world = new World(1);

	private final SimulatedProcess engine = new SimulatedProcess("engine", this.world,
			new SimulatedClock(this.world, 1, 0));

	private final List<String> delivered = new ArrayList<>();

	@Test
	void quickRunIsAnsweredAtItsEndInOrder() {
		BatchGroup run = run(QUERY, ACQUIRE);
		answerAfter(1, run, 1);
		answerAfter(1, run, 0);
		assertThat(this.delivered).isEmpty();
		run.finish(null);
		assertThat(this.delivered).containsExactly("QueryOwner Answered", "Acquire Answered");
	}

	@Test
	void slowRunAnswersCompleteBatchesEarlyAndFailsOnlyTheOthers() {
		BatchGroup run = run(QUERY, ACQUIRE);
		answerAfter(300, run, 1);
		assertThat(this.delivered).containsExactly("Acquire Answered");
		run.finish(new Answer.Unanswered("connection lost"));
		assertThat(this.delivered).containsExactly("Acquire Answered", "QueryOwner Unanswered");
	}

	@Test
	void grantDoesNotOvertakeTheOpeningOfASession() {
		BatchGroup run = run(OPEN, ACQUIRE);
		answerAfter(300, run, 1);
		assertThat(this.delivered).isEmpty();
		answerAfter(300, run, 0);
		assertThat(this.delivered).containsExactly("Open Answered", "Acquire Answered");
	}

	@Test
	void listingsAreRunLast() {
		assertThat(run(LISTING, ACQUIRE, LISTING, QUERY).requests()).map(PendingOperation::operation)
			.containsExactly(ACQUIRE, QUERY, LISTING, LISTING);
	}

	/** A run with one batch for each operation. */
	private BatchGroup run(Operation... operations) {
		List<Batch> batches = Stream.of(operations).map((operation) -> new Batch(List.of(operation), (result) -> {
		})).toList();
		return new BatchGroup(batches, this.engine.clock(), this.engine, (batch, result) -> this.delivered
			.add(batch.operations().get(0).getClass().getSimpleName() + " " + result.getClass().getSimpleName()));
	}

	private void answerAfter(long millis, BatchGroup run, int position) {
		this.world.runFor(Duration.ofMillis(millis).toNanos());
		run.requests().get(position).answer(new Answer.Ok());
		this.world.runFor(Duration.ofMillis(10).toNanos());
	}

}
