package io.quorumlock.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeMessage;
import io.quorumlock.node.Operation;
import io.quorumlock.testing.RandomSequence.Event;
import io.quorumlock.testing.RandomSequence.Step;

/**
 * Plays a sequence on one node and notes the answers, with all that must differ from node
 * to node left out: incarnations, clocks and remaining times.
 */
final class SequencePlayer {

	/** So far ahead of the first incarnation that no clock gets there meanwhile. */
	private static final long AHEAD_MICROS = 1_800_000_000L;

	private static final long CLOSE = 100_000;

	private final RandomSequence sequence;

	private final SequenceNode node;

	private final boolean sortsMessages;

	private final List<String> notes = new ArrayList<>();

	private final List<CompletionStage<BatchResult>> open = new ArrayList<>();

	private CompletionStage<List<String>> heard;

	private List<Step> steps = List.of();

	private CompletionStage<BatchResult> statusQuery;

	private long incarnation;

	private long base = -1;

	SequencePlayer(RandomSequence sequence, SequenceNode node, boolean sortsMessages) {
		this.sortsMessages = sortsMessages;
		this.sequence = sequence;
		this.node = node;
	}

	void begin(int phase) {
		Event event = this.sequence.before(phase);
		if (event == Event.RESTART) {
			this.node.restart();
		}
		else if (event == Event.WIPE) {
			this.node.wipe();
		}
		this.statusQuery = this.node.submit(phase, List.of(new Operation.QueryStatus(0)));
	}

	void play(int phase) {
		Answer.VotingStatus status = (Answer.VotingStatus) answers(this.statusQuery).get(0);
		this.incarnation = status.incarnation();
		if (this.base < 0) {
			this.base = this.sequence.usesLargeTokens() ? this.incarnation + AHEAD_MICROS : 0;
		}
		this.notes.add("-- phase " + phase + " " + this.sequence.before(phase) + ", votes: " + status.voting());
		this.steps = this.sequence.steps(phase, this.base);
		for (Step step : this.steps) {
			this.open.add(this.node.submit(step.connection(), step.operations()));
		}
		this.heard = this.node.heard();
	}

	/**
	 * Notes the answers of the phase, and what was told meanwhile.
	 * @return all notes so far
	 */
	List<String> end() {
		for (int i = 0; i < this.steps.size(); i++) {
			Step step = this.steps.get(i);
			List<Answer> answers = answers(this.open.get(i));
			for (int j = 0; j < step.operations().size(); j++) {
				this.notes.add("connection " + step.connection() + " batch " + i + ": "
						+ describe(step.operations().get(j)) + " -> " + describe(answers.get(j)));
			}
		}
		this.open.clear();
		int firstMessage = this.notes.size();
		for (String message : this.heard.toCompletableFuture().join()) {
			String[] parts = message.split(": ", 2);
			// When a store removes a session that has expired is no rule of a node
			if (!message.equals("births: expired")) {
				this.notes.add(parts[0] + " hears -> " + describe(parts[1]));
			}
		}
		if (this.sortsMessages) {
			this.notes.subList(firstMessage, this.notes.size()).sort(null);
		}
		return this.notes;
	}

	private static List<Answer> answers(CompletionStage<BatchResult> stage) {
		BatchResult batch = stage.toCompletableFuture().join();
		if (batch instanceof BatchResult.Answered answered) {
			return answered.answers();
		}
		throw new AssertionError("The node gave no answer: " + batch);
	}

	private String describe(Operation operation) {
		if (operation instanceof Operation.Open open) {
			return "open " + open.session().reveal() + " " + open.leaseMillis() + " " + open.holder() + " "
					+ open.replyChannel();
		}
		if (operation instanceof Operation.Renew renew) {
			return "renew " + renew.session().reveal() + " " + renew.leaseMillis();
		}
		if (operation instanceof Operation.Close close) {
			return "close " + close.session().reveal();
		}
		if (operation instanceof Operation.Acquire acquire) {
			return "acquire " + acquire.session().reveal() + " " + acquire.lease() + " " + acquire.name() + " "
					+ token(acquire.token()) + " " + acquire.block() + (acquire.enqueue() ? " or wait" : "");
		}
		if (operation instanceof Operation.Regrant regrant) {
			return "regrant " + regrant.session().reveal() + " " + regrant.lease() + " " + regrant.name() + " "
					+ token(regrant.token()) + " " + token(regrant.highestToken()) + " " + regrant.mode();
		}
		if (operation instanceof Operation.Release release) {
			return "release " + release.session().reveal() + " " + release.lease() + " " + release.name();
		}
		if (operation instanceof Operation.QueryOwner query) {
			return "query " + query.name();
		}
		if (operation instanceof Operation.Yield given) {
			return "yield " + given.session().reveal() + " " + given.lease() + " " + given.name() + " " + given.to();
		}
		if (operation instanceof Operation.Announce announce) {
			return "announce " + announce.channel();
		}
		return operation.toString();
	}

	private String describe(Answer answer) {
		if (answer instanceof Answer.Taken taken) {
			return "Taken " + token(taken.token()) + " " + token(taken.highestToken()) + " " + taken.holder();
		}
		if (answer instanceof Answer.Stale stale) {
			return "Stale " + token(stale.highestToken());
		}
		if (answer instanceof Answer.Free free) {
			return "Free " + token(free.highestToken());
		}
		if (answer instanceof Answer.Ahead) {
			return "Ahead";
		}
		if (answer instanceof Answer.Quarantined quarantined) {
			return "Quarantined " + (quarantined.incarnation() - this.incarnation);
		}
		if (answer instanceof Answer.VotingStatus status) {
			return "VotingStatus " + (status.incarnation() - this.incarnation) + " " + status.voting() + " "
					+ status.guardMillis();
		}
		if (answer instanceof Answer.Held held) {
			return "Held " + held.names()
				.stream()
				.map((each) -> each.name() + " " + each.holder() + " " + token(each.token()) + " "
						+ each.queue()
							.stream()
							.map((waiting) -> waiting.instanceId() + " " + token(waiting.token()))
							.toList())
				.sorted()
				.toList();
		}
		if (answer instanceof Answer.Saved saved) {
			return "Saved " + saved.value();
		}
		return answer.toString();
	}

	private String describe(String message) {
		NodeMessage read = NodeMessage.read(message);
		if (read instanceof NodeMessage.Granted granted) {
			return "MessageGranted " + granted.lease() + " " + token(granted.token()) + " " + granted.others();
		}
		if (read instanceof NodeMessage.Refused refused) {
			return "MessageRefused " + refused.lease() + " " + token(refused.token()) + " "
					+ token(refused.highestToken());
		}
		return (read instanceof NodeMessage.Wanted wanted) ? "MessageWanted " + wanted.lease() : message;
	}

	private String token(long token) {
		if (Math.abs(token - this.base) < CLOSE) {
			return "base+" + (token - this.base);
		}
		boolean isClock = Math.abs(token - this.incarnation) < 2 * AHEAD_MICROS;
		return isClock ? "clock" : Long.toString(token);
	}

}
