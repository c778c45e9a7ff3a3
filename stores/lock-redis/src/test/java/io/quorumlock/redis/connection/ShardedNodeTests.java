package io.quorumlock.redis.connection;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which part gets what, and what the node says if they disagree.
 */
class ShardedNodeTests {

	private static final SessionId ANN = new SessionId("ann");

	private static final Operation RENEW = new Operation.Renew(ANN, 1000);

	private final List<Part> parts = IntStream.range(0, 3).mapToObj((i) -> new Part()).toList();

	private final ShardedNode node = new ShardedNode("cluster", this.parts);

	private final List<BatchResult> results = new ArrayList<>();

	@Test
	void namesAreSpreadAndSessionsAreEverywhere() {
		List<Operation> batch = new ArrayList<>(List.of(RENEW));
		IntStream.range(0, 300).forEach((i) -> batch.add(new Operation.Release(ANN, i, "orders/" + i)));
		batch.add(new Operation.Announce("roles", "ann leads"));
		this.node.submit(batch, this.results::add);
		assertThat(this.parts).allSatisfy((part) -> assertThat(part.batch).hasSizeBetween(60, 140).startsWith(RENEW));
		assertThat(this.parts.stream().mapToInt((part) -> part.batch.size()).sum()).isEqualTo(3 + 300 + 1);
		this.parts.forEach((part) -> part.answer(new Answer.Ok()));
		assertThat(this.results).singleElement()
			.isEqualTo(new BatchResult.Answered(batch.stream().<Answer>map((each) -> new Answer.Ok()).toList()));
	}

	@Test
	void sessionIsGoneIfItIsInOnePart() {
		this.node.submit(List.of(RENEW), this.results::add);
		this.parts.get(0).answer(new Answer.Ok());
		this.parts.get(1).answer(new Answer.Gone());
		assertThat(this.results).isEmpty();
		this.parts.get(2).answer(new Answer.Ok());
		assertThat(this.results).containsExactly(new BatchResult.Answered(List.of(new Answer.Gone())));
	}

	@Test
	void votesOnceAllPartsDo() {
		this.node.submit(List.of(new Operation.QueryStatus(5)), this.results::add);
		this.parts.get(0).answer(new Answer.VotingStatus(10, 1, 0, 5, QuarantineCause.RESTARTED));
		this.parts.get(1).answer(new Answer.VotingStatus(20, 2, 30, 7, QuarantineCause.RESTARTED));
		this.parts.get(2).answer(new Answer.VotingStatus(40, 3, 0, 5, QuarantineCause.RESTARTED));
		assertThat(this.results).containsExactly(
				new BatchResult.Answered(List.of(new Answer.VotingStatus(70, 1, 30, 7, QuarantineCause.RESTARTED))));
	}

	@Test
	void namesAreListedPartByPart() {
		List<String> asked = new ArrayList<>();
		String cursor = Operation.ListHeld.BEGINNING;
		for (int i = 0; i < 4; i++) {
			this.node.submit(List.of(new Operation.ListHeld("shop/", cursor)), this.results::add);
			Part part = this.parts.stream().filter((each) -> !each.batch.isEmpty()).findFirst().orElseThrow();
			asked.add(this.parts.indexOf(part) + " from " + ((Operation.ListHeld) part.batch.get(0)).cursor());
			part.answer(new Answer.Held(List.of(), (i == 1) ? "17" : Operation.ListHeld.BEGINNING));
			part.batch = List.of();
			cursor = ((Answer.Held) ((BatchResult.Answered) this.results.get(i)).answers().get(0)).next();
		}
		assertThat(asked).containsExactly("0 from 0", "1 from 0", "1 from 17", "2 from 0");
		assertThat(cursor).isEqualTo(Operation.ListHeld.BEGINNING);
	}

	@Test
	void batchThatOnePartMayHaveRunIsUnanswered() {
		this.node.submit(List.of(RENEW), this.results::add);
		this.parts.get(0).result.accept(new Answer.NotSent("not connected"));
		this.parts.get(1).answer(new Answer.Ok());
		this.parts.get(2).answer(new Answer.Ok());
		this.node.submit(List.of(RENEW), this.results::add);
		this.parts.forEach((part) -> part.result.accept(new Answer.NotSent("not connected")));
		assertThat(this.results).containsExactly(new Answer.Unanswered("not connected"),
				new Answer.NotSent("not connected"));
	}

	private static final class Part implements LeaseNode {

		private List<Operation> batch = List.of();

		private Consumer<BatchResult> result = (unexpected) -> {
		};

		@Override
		public String name() {
			return "part";
		}

		@Override
		public void submit(List<Operation> operations, Consumer<BatchResult> consumer) {
			this.batch = operations;
			this.result = consumer;
		}

		private void answer(Answer answer) {
			this.result.accept(new BatchResult.Answered(this.batch.stream().map((each) -> answer).toList()));
		}

		@Override
		public void subscribe(String channel, Consumer<String> messages) {
		}

	}

}
