package io.quorumlock.quorum.link;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.quorumlock.node.Declaration.Rival;
import io.quorumlock.node.Declaration.Use;
import io.quorumlock.node.RedisProcess;
import io.quorumlock.node.WitnessNode;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * The processes on which this instance relies for one node, and what the witnesses have
 * said about the latest of them. This class sends nothing and has no timers.
 */
final class WitnessedNode {

	/** How long a running instance may need to answer the announcement of a dispute. */
	private static final long REACTION_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

	private final WitnessNode node;

	private final NodeLink link;

	private final long guardMillis;

	private final ServerAgreementRules rules;

	private final Ticker ticker;

	private @Nullable RedisProcess process;

	private final List<Former> formers = new ArrayList<>();

	/** Counts the connections, so that an answer about an earlier one can be ignored. */
	private long connection;

	/** The witnesses that have found no rival, as a bit set. */
	private int confirmedBy;

	/** Whether no witness has answered since the process was found. */
	private boolean isUnheard;

	/** The rival that each witness has named. */
	private final Map<Integer, Report> reports = new HashMap<>();

	/** Whether the announcements of the witnesses are known to arrive. */
	private boolean hasAnnouncements;

	private long disputedAt;

	/** When the node was last known not to be left behind by its address. */
	private long followedAt;

	private volatile boolean isDisputed;

	WitnessedNode(WitnessNode node, NodeLink link, long guardMillis, ServerAgreementRules rules, Ticker ticker) {
		this.node = node;
		this.link = link;
		this.guardMillis = guardMillis;
		this.rules = rules;
		this.ticker = ticker;
		this.followedAt = ticker.nanos();
	}

	/** Returns the latest process, even if it is no longer connected. */
	@Nullable RedisProcess process() {
		return this.process;
	}

	long connection() {
		return this.connection;
	}

	/**
	 * Notes a new connection. What the witnesses have confirmed may have run out while
	 * there was none.
	 * @param countsEarlierVotes tells whether a vote from before this call still counts
	 */
	void connected(BooleanSupplier countsEarlierVotes) {
		RedisProcess found = this.node.process();
		if (this.process != null && (found == null || !found.run().equals(this.process.run()))) {
			this.formers.add(new Former(this.process, this.link.condition().answeredAt(), countsEarlierVotes));
		}
		if (found == null || !found.equals(this.process)) {
			this.isUnheard = found != null;
			this.reports.clear();
			this.isDisputed = false;
		}
		this.process = found;
		this.connection++;
		this.confirmedBy = 0;
	}

	/** Returns what this instance has to declare now. */
	List<Use> uses() {
		List<Use> uses = new ArrayList<>();
		RedisProcess connected = this.node.process();
		if (connected != null) {
			// The identity changes if another instance is the first to use an emptied
			// node
			this.process = connected;
			uses.add(new Use(connected, 0));
		}
		else if (this.process != null && isRecent(this.link.condition().answeredAt())) {
			uses.add(new Use(this.process, millisSince(this.link.condition().answeredAt())));
		}
		this.formers.forEach((former) -> uses.add(new Use(former.process(), millisSince(former.heardAt()))));
		return uses;
	}

	boolean hasFormers() {
		return !this.formers.isEmpty();
	}

	/**
	 * Drops the former processes that are no longer needed, and says if there was one.
	 */
	boolean dropFormers() {
		return this.formers.removeIf((former) -> !isRecent(former.heardAt())
				|| !this.rules.declaresFormer(former.countsVotes().getAsBoolean()));
	}

	private boolean isRecent(long answeredAt) {
		return millisSince(answeredAt) < this.rules.declaredAfterLossMillis(this.guardMillis);
	}

	/** Notes the answer of a witness to a declaration during the present connection. */
	void heard(int witness, List<Rival> rivals) {
		Rival rival = rivals.stream().filter((each) -> each.of().equals(this.process)).findFirst().orElse(null);
		this.isUnheard = false;
		if (rival == null) {
			this.confirmedBy |= 1 << witness;
			this.reports.remove(witness);
		}
		else {
			doubt(witness);
			this.disputedAt = this.isDisputed ? this.disputedAt : this.ticker.nanos();
			this.reports.put(witness, new Report(rival, this.ticker.nanos()));
		}
		this.isDisputed = !this.reports.isEmpty();
		if (rival != null && this.rules.looksUpAgain()) {
			this.node.lookUpAgain();
		}
	}

	/** Notes that a witness has announced the beginning or the end of a dispute. */
	void announced(int witness) {
		this.hasAnnouncements = true;
		doubt(witness);
	}

	/** Drops the confirmation of a witness until it has answered again. */
	void doubt(int witness) {
		this.confirmedBy &= ~(1 << witness);
	}

	/** Forgets the rival of a witness that does not answer, once its use has run out. */
	void unheard(int witness) {
		Report report = this.reports.get(witness);
		if (report != null && this.rules.forgets(report.rival(), millisSince(report.at()))) {
			this.reports.remove(witness);
			this.isDisputed = !this.reports.isEmpty();
		}
	}

	/** Returns whether all the given witnesses have confirmed the process. */
	boolean isConfirmedBy(int witnesses) {
		return this.process == null || (witnesses & ~this.confirmedBy) == 0;
	}

	/** Returns whether a witness has named a rival. Any thread may call this method. */
	boolean isDisputed() {
		return this.isDisputed;
	}

	/**
	 * Returns when the use of a witness's rival runs out, in nanoseconds from now, or
	 * {@link Long#MAX_VALUE} if the witness has named none.
	 */
	long nanosUntilFree(int witness) {
		Report report = this.reports.get(witness);
		return (report != null)
				? TimeUnit.MILLISECONDS.toNanos(report.rival().remainingMillis() - millisSince(report.at()))
				: Long.MAX_VALUE;
	}

	/**
	 * Returns whether every running rival hears of this instance's process within the
	 * given time from now. Without announcements, that takes until its next declaration.
	 */
	boolean rivalsHearWithin(long nanos) {
		if (!this.isUnheard && !this.isDisputed) {
			return true;
		}
		long needed = REACTION_NANOS + (this.hasAnnouncements ? 0 : Witness.intervalNanos(this.guardMillis));
		return nanos + (this.isDisputed ? this.ticker.nanos() - this.disputedAt : 0) >= needed;
	}

	boolean isUnheard() {
		return this.isUnheard;
	}

	boolean hasRunningRival() {
		return this.reports.values().stream().anyMatch((report) -> this.rules.stopsCopying(mayBeRunning(report)));
	}

	/**
	 * A running rival hears of the dispute at once, and then repeats its declaration
	 * often. Without announcements, it may take until its next renewal.
	 */
	private boolean mayBeRunning(Report report) {
		boolean isDue = this.hasAnnouncements && report.at() - this.disputedAt > REACTION_NANOS;
		return isDue ? report.rival().silentMillis() <= 3 * Witness.LONGEST_PAUSE.toMillis() / 2 : report.isFresh();
	}

	private boolean hasStayed(Report report) {
		return report.isFresh() && report.connectedAt() - this.disputedAt > 0;
	}

	/**
	 * Returns the dispute about this node, or {@code null} if there is none, or if this
	 * instance has no connection and so has no part in it.
	 */
	@Nullable Dispute dispute() {
		RedisProcess connected = this.node.process();
		return (connected == null) ? null
				: this.reports.values()
					.stream()
					.max(Comparator.comparingLong((report) -> report.connectedAt() - this.disputedAt))
					.map((report) -> new Dispute(this.link.name(), connected.run(), report.rival().holder(),
							hasStayed(report), millisSince(this.disputedAt)))
					.orElse(null);
	}

	/**
	 * Returns what an operator should know about this node, or {@code null} if there is
	 * nothing. Each call also measures how long the node has been left behind.
	 */
	@Nullable ServerConflict conflict() {
		if (!this.node.isLeftBehind()) {
			this.followedAt = this.ticker.nanos();
		}
		Dispute dispute = dispute();
		if (dispute != null && dispute.isConflict()) {
			return ServerConflict.withRival(dispute);
		}
		return this.node.isLeftBehind() ? ServerConflict.leftBehind(this.link.name(), millisSince(this.followedAt))
				: null;
	}

	private long millisSince(long nanos) {
		return TimeUnit.NANOSECONDS.toMillis(this.ticker.nanos() - nanos);
	}

	/** A process that the node has left, and when it last answered. */
	private record Former(RedisProcess process, long heardAt, BooleanSupplier countsVotes) {
	}

	/** A rival, and when the witness named it. */
	private record Report(Rival rival, long at) {

		/**
		 * Returns whether the rival has repeated its declaration as often as it should.
		 */
		boolean isFresh() {
			return this.rival.silentMillis() <= this.rival.remainingMillis();
		}

		/** Returns when the rival was last connected to its process. */
		long connectedAt() {
			return this.at - TimeUnit.MILLISECONDS.toNanos(this.rival.silentMillis());
		}

	}

}
