package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.quorumlock.election.Candidate;
import io.quorumlock.node.Mailbox;
import io.quorumlock.quorum.command.MailboxPoller;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges the candidates of all roles through the store's mailbox, for instances that
 * get no messages. It has no effect if the store has no mailbox. Used on the engine's
 * thread only.
 */
final class CandidateBoard {

	private final @Nullable MailboxPoller poller;

	/** The priority of this instance in each role that it could take. */
	private final Map<String, Integer> priorities = new TreeMap<>();

	private final Consumer<Map<String, List<Entry>>> receiver;

	/**
	 * Creates the board.
	 * @param receiver receives the candidates of all roles after each read
	 */
	CandidateBoard(@Nullable MailboxPoller poller, Consumer<Map<String, List<Entry>>> receiver) {
		this.poller = poller;
		this.receiver = receiver;
	}

	void open() {
		if (this.poller != null) {
			this.poller.writer().setText(() -> CandidateNotice.text(this.priorities));
			this.poller.onNotices(this::read);
		}
	}

	/** Returns whether any candidate learns of a free role only by asking the store. */
	boolean isAnybodyPolling() {
		return this.poller != null && this.poller.writer().isAnybodyPolling();
	}

	void otherPolls() {
		if (this.poller != null) {
			this.poller.writer().otherPolls();
		}
	}

	void stand(String role, int priority) {
		if (!Objects.equals(this.priorities.put(role, priority), priority)) {
			save();
		}
	}

	void withdraw(String role) {
		if (this.priorities.remove(role) != null) {
			save();
		}
	}

	/** Shows the new leader of a role that this instance is still a candidate. */
	void termBegan(String role) {
		if (this.priorities.containsKey(role)) {
			save();
		}
	}

	private void save() {
		if (this.poller != null) {
			this.poller.writer().changed();
		}
	}

	/**
	 * Reads the mailbox now, which a follower does not do otherwise.
	 * @return a stage whose result is {@code false} if the store has not answered
	 */
	CompletionStage<Boolean> refresh() {
		open();
		return (this.poller != null) ? this.poller.refresh() : CompletableFuture.completedStage(true);
	}

	private void read(List<Mailbox.Notice> notices) {
		Map<String, List<Entry>> byRole = new HashMap<>();
		for (Mailbox.Notice notice : notices) {
			CandidateNotice.read(notice.text())
				.forEach((role, priority) -> byRole.computeIfAbsent(role, (key) -> new ArrayList<>())
					.add(new Entry(new Candidate(notice.instance(), priority), notice.age())));
		}
		this.receiver.accept(byRole);
	}

	/** A candidate, and the time since it has saved its notice. */
	record Entry(Candidate candidate, Duration age) {
	}

}
