package io.quorumlock.test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.NameRecord;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.NodeState;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory node of the store, which never restarts or loses data. It answers at once,
 * and fails every request while it is down.
 */
final class MemoryNode implements LeaseNode, NodeState {

	private static final Incarnation VOTING = new Incarnation(0, 0, 0, QuarantineCause.NEW);

	private final NodeRules rules = new NodeRules();

	private final String name;

	private final VirtualTime time;

	private final Map<SessionId, SessionRecord> sessions = new HashMap<>();

	private final Map<String, NameRecord> names = new HashMap<>();

	private final Map<String, List<Consumer<String>>> channels = new HashMap<>();

	private boolean down;

	MemoryNode(String name, VirtualTime time) {
		this.name = name;
		this.time = time;
	}

	boolean isDown() {
		return this.down;
	}

	void setDown(boolean down) {
		this.down = down;
		// A job may have waited for this node
		this.time.advance(0);
	}

	/** Frees the lock names that match, whoever holds them. */
	void free(Predicate<String> freed) {
		this.names.replaceAll((key, record) -> freed.test(key) ? record.released(record.keptUntil()) : record);
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public void submit(List<Operation> operations, Consumer<BatchResult> result) {
		BatchResult batch = this.down ? new Answer.NotSent("stopped by the test")
				: new BatchResult.Answered(operations.stream().map(this::run).toList());
		this.time.execute(() -> result.accept(batch));
	}

	@Override
	public void subscribe(String channel, Consumer<String> messages) {
		this.channels.computeIfAbsent(channel, (key) -> new ArrayList<>()).add(messages);
	}

	Answer run(Operation operation) {
		NodeDecision decision = this.rules.decide(operation, 1, this);
		if (decision.session() != null) {
			this.sessions.put(operation.session(), decision.session());
			this.sessions.values().removeIf((session) -> session.expiresAt() <= nowMillis());
		}
		if (decision.name() != null) {
			this.names.put(operation.name(), decision.name());
		}
		decision.messages().forEach((message) -> publish(message.channel(), message.text()));
		return decision.answer();
	}

	private void publish(String channel, String text) {
		this.channels.getOrDefault(channel, List.of())
			.forEach((messages) -> this.time.execute(() -> messages.accept(text)));
	}

	@Override
	public long nowMicros() {
		return this.time.wallMicros();
	}

	@Override
	public Incarnation incarnation() {
		return VOTING;
	}

	@Override
	public NameRecord name(String locked) {
		return this.names.getOrDefault(locked, NameRecord.UNKNOWN);
	}

	@Override
	public Page names(String cursor) {
		return new Page(Map.copyOf(this.names), Operation.ListHeld.BEGINNING);
	}

	@Override
	public @Nullable SessionRecord session(SessionId id) {
		return this.sessions.get(id);
	}

	@Override
	public boolean listens(String replyChannel) {
		return this.channels.containsKey(replyChannel);
	}

}
