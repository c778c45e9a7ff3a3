package io.quorumlock.quorum.link;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Declaration;
import io.quorumlock.node.Declaration.Use;
import io.quorumlock.node.RedisProcess;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Sends this instance's declarations to one node, and passes the answers on to the other
 * nodes, which they concern. A declaration accompanies each status query, and so each
 * renewal. In between, one timer sends the next declaration when it is needed.
 */
final class Witness {

	private static final Logger logger = Loggers.get(ServerAgreement.class);

	/** The pauses between the declarations in a dispute, which double. */
	private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(125);

	static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

	/** Renewals within this time share a declaration. A lease's margin covers it. */
	private static final long SAME_MOMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	/** A node that has failed so often, and is otherwise well, will not recover. */
	private static final int LASTING_FAILURES = 3;

	private final int node;

	private final NodeLink link;

	/** The other nodes, by their indexes. */
	private final Map<Integer, WitnessedNode> others;

	private final Declarer self;

	private final EngineThread thread;

	private final Runnable onAnswer;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	private Timers.@Nullable Timer timer;

	private long pauseNanos = FIRST_PAUSE_NANOS;

	/** The numbers of the latest declaration that was sent, and that was answered. */
	private long lastSent;

	private long lastHeard;

	private long lastSentAt;

	private int failures;

	private boolean isOver;

	Witness(int node, NodeLink link, Map<Integer, WitnessedNode> others, Declarer self, EngineThread thread,
			Runnable onAnswer) {
		this.node = node;
		this.link = link;
		this.others = others;
		this.self = self;
		this.thread = thread;
		this.onAnswer = onAnswer;
		this.lastSentAt = thread.nanos() - TimeUnit.MILLISECONDS.toNanos(self.guardMillis());
	}

	/** Sends a declaration, ahead of the operations that are sent after it. */
	void declare() {
		List<Use> uses = uses();
		if (this.isOver || (uses.isEmpty() && this.lastSent == 0)) {
			return;
		}
		if (this.lastSent == 0) {
			this.link.subscribe(Declaration.CHANNEL, this::announced);
		}
		List<Subject> subjects = this.others.values()
			.stream()
			.map((other) -> new Subject(other, other.connection()))
			.toList();
		long number = this.lastSent + 1;
		send(uses, (answer) -> answered(number, subjects, answer));
		schedule();
	}

	/** Sends a declaration, unless the latest one lasts for the given time from now. */
	void declareFor(Duration time) {
		long left = TimeUnit.MILLISECONDS.toNanos(this.self.guardMillis()) - (this.thread.nanos() - this.lastSentAt);
		if (left + SAME_MOMENT_NANOS < time.toNanos() && this.link.isAvailable()) {
			declare();
		}
	}

	/**
	 * Sends the last declaration.
	 * @param done runs at least once, when the node has answered or timed out
	 */
	void leave(boolean withdraws, Runnable done) {
		boolean hasDeclared = this.lastSent > 0 && !this.isOver;
		this.isOver = true;
		cancelTimer();
		if (hasDeclared) {
			send(withdraws ? List.of() : uses(), (answer) -> done.run());
		}
		else {
			done.run();
		}
	}

	private List<Use> uses() {
		List<Use> uses = new ArrayList<>();
		this.others.values().forEach((other) -> uses.addAll(other.uses()));
		return uses;
	}

	private void send(List<Use> uses, Consumer<Answer> reply) {
		this.lastSentAt = this.thread.nanos();
		this.link.send(new Declaration(this.self.id(), ++this.lastSent, this.self.holder(), this.self.guardMillis(),
				List.copyOf(uses)), reply);
	}

	private void answered(long number, List<Subject> subjects, Answer answer) {
		if (this.isOver || number < this.lastHeard) {
			return;
		}
		if (!(answer instanceof Answer.Overdue)) {
			this.lastHeard = number;
		}
		for (Subject subject : subjects) {
			if (subject.connection() == subject.node().connection()) {
				apply(subject.node(), answer);
			}
		}
		noteFailure(answer);
		if (number == this.lastSent && !(answer instanceof Answer.Overdue)) {
			schedule();
		}
		this.onAnswer.run();
	}

	private void apply(WitnessedNode other, Answer answer) {
		if (answer instanceof Answer.Rivals found) {
			other.heard(this.node, found.rivals());
		}
		else if (answer instanceof Answer.Failed) {
			// A node that cannot be a witness must not keep the other nodes from voting
			other.heard(this.node, List.of());
		}
		else {
			if (!(answer instanceof Answer.Overdue)) {
				other.doubt(this.node);
			}
			other.unheard(this.node);
		}
	}

	private void noteFailure(Answer answer) {
		if (answer instanceof Answer.Rivals) {
			this.failures = 0;
		}
		else if (answer instanceof Answer.Failed failed && this.link.condition().isPrompt()
				&& !this.link.refusesRequests() && ++this.failures >= LASTING_FAILURES) {
			this.warnOnce.atWarn()
				.addKeyValue("node", this.link.name())
				.log("The Redis server '{}' cannot record which servers the instances use for the other nodes: {}. "
						+ "Locks work, but two instances may hold the same lock if an address moves to another server. "
						+ "The server has to accept writes to all keys 'lock:*', and they must contain no other data",
						this.link.name(), failed.reason());
		}
	}

	/** The message may overtake the answer, so the confirmation ends at once. */
	private void announced(String identity) {
		for (WitnessedNode other : this.others.values()) {
			RedisProcess process = other.process();
			if (process != null && process.identity().equals(identity)) {
				other.announced(this.node);
				declare();
			}
		}
	}

	private void schedule() {
		long free = this.others.values()
			.stream()
			.mapToLong((other) -> other.nanosUntilFree(this.node))
			.min()
			.orElse(Long.MAX_VALUE);
		long nanos = intervalNanos(this.self.guardMillis());
		if (free == Long.MAX_VALUE) {
			this.pauseNanos = FIRST_PAUSE_NANOS;
		}
		else {
			nanos = Math.min(nanos, (free > 0) ? Math.min(free, this.pauseNanos) : this.pauseNanos);
		}
		cancelTimer();
		this.timer = this.thread.schedule(nanos, () -> {
			this.pauseNanos = Math.min(2 * this.pauseNanos, LONGEST_PAUSE.toNanos());
			declare();
		});
	}

	/**
	 * Returns the longest time between two declarations. It is longer than the time
	 * between two renewals, which make the timer unnecessary.
	 */
	static long intervalNanos(long guardMillis) {
		return TimeUnit.MILLISECONDS.toNanos(guardMillis) * 2 / 5;
	}

	private void cancelTimer() {
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

	/** The parts of a {@link Declaration} that are the same for all of an instance. */
	record Declarer(String id, String holder, long guardMillis) {
	}

	/** A node about which a declaration was sent, and its connection at that time. */
	private record Subject(WitnessedNode node, long connection) {
	}

}
