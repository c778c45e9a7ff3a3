package io.quorumlock.election.campaign;

import java.time.Duration;

import io.quorumlock.election.Candidate;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.node.LineCodec;
import org.jspecify.annotations.Nullable;

/**
 * A message about a role, which instances send to each other through the store. It is
 * only a hint. It may be lost or arrive twice, and safety never depends on it. The
 * encoded form consists of fields separated by spaces, which neither roles nor instance
 * ids can contain.
 */
sealed interface RoleMessage {

	String role();

	String encode();

	/** Parses a message, or returns {@code null} if the text is not a valid message. */
	static @Nullable RoleMessage decode(String text) {
		return LineCodec.read(text, (fields) -> switch (fields.next()) {
			case "leads" -> new Leads(fields.next(), fields.number(), fields.next());
			case "leaves" -> new SteppedDown(fields.next(), fields.number());
			case "vacant" -> new Vacant(fields.next(), fields.number());
			case "yields" -> new HandedOver(fields.next(), fields.number(), fields.next());
			case "stands" -> new CandidateAnnounced(fields.next(), candidate(fields), false);
			case "asks" -> new CandidateAnnounced(fields.next(), candidate(fields), true);
			case "withdraws" -> new Withdraws(fields.next(), fields.next());
			case "end" -> new StepDownRequested(fields.next(), fields.number(), fields.optional().orElse(null),
					duration(fields), duration(fields));
			case "polls" -> new Polls(fields.next());
			case "may-run" -> new RunProposed(fields.optional().orElse(null), run(fields));
			case "will-run" -> new RunAgreed(fields.next(), fields.next());
			case "run" -> run(fields);
			default -> null;
		});
	}

	private static Candidate candidate(LineCodec fields) {
		return new Candidate(fields.next(), Integer.parseInt(fields.next()));
	}

	private static RunRequested run(LineCodec fields) {
		return new RunRequested(fields.next(), fields.number(), fields.next(), fields.rest());
	}

	private static @Nullable Duration duration(LineCodec fields) {
		return fields.optional()
			.map((word) -> LeadershipCommand.requireBounded("duration", Duration.parse(word)))
			.orElse(null);
	}

	/** An instance has become the leader. */
	record Leads(String role, long term, String instanceId) implements RoleMessage {

		@Override
		public String encode() {
			return LineCodec.join("leads", this.role, this.term, this.instanceId);
		}

	}

	/** The leader of a term has stepped down, and lets its lease expire. */
	record SteppedDown(String role, long term) implements RoleMessage {

		@Override
		public String encode() {
			return LineCodec.join("leaves", this.role, this.term);
		}

	}

	/** The leader of a term has released the role. */
	record Vacant(String role, long term) implements RoleMessage {

		@Override
		public String encode() {
			return LineCodec.join("vacant", this.role, this.term);
		}

	}

	/** The leader of a term hands the role to one instance. */
	record HandedOver(String role, long term, String to) implements RoleMessage {

		@Override
		public String encode() {
			return LineCodec.join("yields", this.role, this.term, this.to);
		}

	}

	/**
	 * An instance campaigns for the role. It may also ask the other candidates to
	 * announce themselves.
	 */
	record CandidateAnnounced(String role, Candidate candidate, boolean asks) implements RoleMessage {

		@Override
		public String encode() {
			return LineCodec.join(this.asks ? "asks" : "stands", this.role, this.candidate.instanceId(),
					this.candidate.priority());
		}

	}

	/** An instance no longer campaigns. */
	record Withdraws(String role, String instanceId) implements RoleMessage {

		@Override
		public String encode() {
			return LineCodec.join("withdraws", this.role, this.instanceId);
		}

	}

	/** A command to the leader of a term to step down. */
	record StepDownRequested(String role, long term, @Nullable String successor, @Nullable Duration cooldown,
			@Nullable Duration drainTimeout) implements RoleMessage {

		@Override
		public String encode() {
			return LineCodec.join("end", this.role, this.term, this.successor, this.cooldown, this.drainTimeout);
		}

	}

	/** A candidate gets no messages, so the others have to use the mailbox too. */
	record Polls(String role) implements RoleMessage {

		@Override
		public String encode() {
			return LineCodec.join("polls", this.role);
		}

	}

	/**
	 * A command to the leader of a term to run a job.
	 *
	 * @param id a random id, so that the job runs once however often the command arrives
	 */
	record RunRequested(String role, long term, String id, String job) implements RoleMessage {

		@Override
		public String encode() {
			return encode("run");
		}

		private String encode(String beginning) {
			return LineCodec.join(beginning, this.role, this.term, this.id, this.job);
		}

	}

	/**
	 * Asks whether the leader would carry out a command to run a job.
	 *
	 * @param polling the id of the sender if it gets no messages, and so looks for the
	 * answer in the mailbox
	 */
	record RunProposed(@Nullable String polling, RunRequested request) implements RoleMessage {

		@Override
		public String role() {
			return this.request.role();
		}

		@Override
		public String encode() {
			return this.request.encode(LineCodec.join("may-run", this.polling));
		}

	}

	/** The leader would carry out the command with this id. */
	record RunAgreed(String role, String id) implements RoleMessage {

		@Override
		public String encode() {
			return LineCodec.join("will-run", this.role, this.id);
		}

	}

}
