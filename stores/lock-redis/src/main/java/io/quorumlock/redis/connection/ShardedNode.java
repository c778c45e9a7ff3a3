package io.quorumlock.redis.connection;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Presents a Redis Cluster as one node, while the locks are spread over several
 * <em>parts</em> by the hash of their names. Each part has its own hash slot and
 * connection. An operation on a lock goes to that lock's part. Sessions exist in all
 * parts, so an operation on a session succeeds only if it succeeds in every part. Used on
 * the engine's thread only.
 *
 * @param parts the parts, which must be in the same order on all instances
 */
public record ShardedNode(String name, List<? extends LeaseNode> parts) implements LeaseNode {

	@Override
	public boolean connected() {
		return this.parts.stream().allMatch(LeaseNode::connected);
	}

	@Override
	public Optional<NodeProblem> problem() {
		return this.parts.stream().flatMap((part) -> part.problem().stream()).findFirst();
	}

	@Override
	public Optional<String> losesValuesIn() {
		return this.parts.stream().flatMap((part) -> part.losesValuesIn().stream()).findFirst();
	}

	@Override
	public boolean mayLoseGrantsUnnoticed() {
		return this.parts.stream().anyMatch(LeaseNode::mayLoseGrantsUnnoticed);
	}

	@Override
	public boolean hidesFailovers() {
		return this.parts.stream().anyMatch(LeaseNode::hidesFailovers);
	}

	/**
	 * Returns {@code false} for several parts, because one part may answer a later batch
	 * while another part is slow.
	 */
	@Override
	public boolean answersInOrder() {
		return this.parts.size() == 1;
	}

	/**
	 * Returns {@code false}. Each part has its own incarnation and would need its own
	 * roll call, whereas the engine runs one for each node. The connections of the parts
	 * do not take part either, so they never use a flagged part.
	 */
	@Override
	public boolean usesRollCall() {
		return false;
	}

	@Override
	public void onConnected(Runnable listener) {
		this.parts.forEach((part) -> part.onConnected(() -> {
			if (connected()) {
				listener.run();
			}
		}));
	}

	@Override
	public void onReconnectFailed(Runnable listener) {
		this.parts.forEach((part) -> part.onReconnectFailed(listener));
	}

	@Override
	public void tryNewConnection() {
		this.parts.forEach(LeaseNode::tryNewConnection);
	}

	@Override
	public void subscribe(String channel, Consumer<String> messages) {
		this.parts.forEach((part) -> part.subscribe(channel, messages));
	}

	@Override
	public void submit(List<Operation> operations, Consumer<BatchResult> result) {
		List<PartBatch> partBatches = new ArrayList<>();
		for (int i = 0; i < this.parts.size(); i++) {
			int part = i;
			List<Integer> positions = IntStream.range(0, operations.size())
				.filter((position) -> concerns(operations.get(position), part))
				.boxed()
				.toList();
			if (operations.isEmpty() || !positions.isEmpty()) {
				partBatches.add(new PartBatch(this.parts.get(part), positions));
			}
		}
		for (PartBatch partBatch : partBatches) {
			List<Operation> own = partBatch.positions.stream()
				.map(operations::get)
				.map(ShardedNode::withinPart)
				.toList();
			partBatch.part.submit(own, (answer) -> {
				partBatch.result = answer;
				if (partBatches.stream().allMatch((each) -> each.result != null)) {
					result.accept(combine(operations, partBatches));
				}
			});
		}
	}

	private boolean concerns(Operation operation, int part) {
		String lock = operation.name();
		if (lock != null) {
			return Math.floorMod(lock.hashCode(), this.parts.size()) == part;
		}
		if (operation instanceof Operation.ListHeld list) {
			return partOf(list.cursor()) == part;
		}
		return part == 0 || !(operation instanceof Operation.Announce);
	}

	/**
	 * Returns the part that a cursor refers to. Names are listed one part after another,
	 * and a cursor begins with the number of its part.
	 */
	private static int partOf(String cursor) {
		return (cursor.indexOf(':') > 0) ? Integer.parseInt(cursor.substring(0, cursor.indexOf(':'))) : 0;
	}

	private static Operation withinPart(Operation operation) {
		return (operation instanceof Operation.ListHeld list)
				? new Operation.ListHeld(list.prefix(), list.cursor().substring(list.cursor().indexOf(':') + 1))
				: operation;
	}

	private Answer overall(Operation operation, Answer answer) {
		if (!(operation instanceof Operation.ListHeld list) || !(answer instanceof Answer.Held held)) {
			return answer;
		}
		int part = partOf(list.cursor());
		if (!held.next().equals(Operation.ListHeld.BEGINNING)) {
			return new Answer.Held(held.names(), part + ":" + held.next());
		}
		return (part + 1 < this.parts.size())
				? new Answer.Held(held.names(), (part + 1) + ":" + Operation.ListHeld.BEGINNING) : held;
	}

	private BatchResult combine(List<Operation> operations, List<PartBatch> partBatches) {
		Map<Integer, Answer> answers = new HashMap<>();
		for (PartBatch partBatch : partBatches) {
			if (partBatch.result instanceof BatchResult.Answered answered) {
				for (int i = 0; i < partBatch.positions.size(); i++) {
					int position = partBatch.positions.get(i);
					answers.merge(position, overall(operations.get(position), answered.answers().get(i)),
							ShardedNode::both);
				}
			}
			else if (partBatch.result instanceof Answer.Unanswered unanswered) {
				return unanswered;
			}
			else if (partBatch.result instanceof Answer.NotSent notSent) {
				// Another part may have run its part of the batch
				boolean alone = partBatches.stream().allMatch((each) -> each.result instanceof Answer.NotSent);
				return alone ? notSent : new Answer.Unanswered(notSent.reason());
			}
		}
		return new BatchResult.Answered(IntStream.range(0, operations.size()).mapToObj(answers::get).toList());
	}

	private static Answer both(Answer one, Answer other) {
		if (one instanceof Answer.VotingStatus first && other instanceof Answer.VotingStatus second) {
			// The sum of the incarnations changes whenever the incarnation of any part
			// does
			return new Answer.VotingStatus(first.incarnation() + second.incarnation(), first.nodeMicros(),
					Math.max(first.remainingMillis(), second.remainingMillis()),
					Math.max(first.guardMillis(), second.guardMillis()),
					(first.remainingMillis() > second.remainingMillis()) ? first.cause() : second.cause());
		}
		return (one instanceof Answer.Ok) ? other : one;
	}

	/** The operations of a batch that go to one part, and the result of that part. */
	private static final class PartBatch {

		private final LeaseNode part;

		private final List<Integer> positions;

		private @Nullable BatchResult result;

		private PartBatch(LeaseNode part, List<Integer> positions) {
			this.part = part;
			this.positions = positions;
		}

	}

}
