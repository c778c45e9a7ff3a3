package io.quorumlock.node.connection;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Tells the operator when a node stops serving this instance, why it does, and when it is
 * back. A single node is called the store. For one of several nodes, a warning also says
 * whether locks still work. Used on the engine's thread only, unless a method says
 * otherwise.
 */
public final class NodeLog {

	/** What a warning says while it is not known whether the other nodes can vote. */
	public static final String UNKNOWN_OUTLOOK = "Locks work as long as a quorum of the nodes is usable";

	/** The most warnings in one incident, as a reason may keep changing. */
	private static final int MAX_WARNINGS = 5;

	/**
	 * How long a node has to refuse nothing before it counts as repaired. A server with
	 * full memory accepts some requests and refuses others.
	 */
	private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final String node;

	private final Logger logger;

	private final Timers thread;

	/** Warns once for each reason between two connections. */
	private final WarnOnce outages;

	/** Warns once for each reason for which a connected node refuses requests. */
	private final WarnOnce refusals;

	/** Says what the other nodes can do. It is {@code null} if there are none. */
	private volatile @Nullable Supplier<String> withoutIt;

	/** Whether the node has refused a request, and has not proved to be repaired. */
	private volatile boolean isRefusing;

	/** Asks a refusing node whether it has been repaired. */
	private volatile Runnable check = () -> {
	};

	/** Whether a check is scheduled. */
	private boolean isChecking;

	/** Whether a request was refused since the last check. */
	private boolean hasRefusedAgain;

	/** Whether no request was refused since the check before the last one. */
	private boolean isCalm;

	NodeLog(String node, Logger logger, Timers thread) {
		this.node = node;
		this.logger = logger;
		this.thread = thread;
		this.outages = new WarnOnce(logger, MAX_WARNINGS);
		this.refusals = new WarnOnce(logger, MAX_WARNINGS);
	}

	/** See {@link io.quorumlock.node.LeaseNode#joinQuorum}. Any thread may call this. */
	public void joinQuorum(Supplier<String> outlook) {
		this.withoutIt = outlook;
	}

	/** See {@link io.quorumlock.node.LeaseNode#whileRefusing}. */
	public void whileRefusing(Runnable task) {
		this.check = task;
	}

	void connected(boolean isNews) {
		this.outages.reset();
		this.refusals.reset();
		this.logger.atLevel(isNews ? Level.INFO : Level.DEBUG)
			.addKeyValue("node", this.node)
			.log("Connected to the lock {} '{}'", noun(), this.node);
	}

	/**
	 * Warns once for each outage, and once for each refusal, because a server may come
	 * back only to refuse.
	 */
	void disconnected(NodeProblem problem) {
		if ((!this.outages.hasWarned() || problem.kind().isRefusal()) && this.outages.claim(problem.reason())) {
			Supplier<String> outlook = this.withoutIt;
			String effect = (outlook != null) ? outlook.get() + ". This instance keeps trying to connect"
					: "This instance keeps trying to connect, and cannot acquire or renew locks there "
							+ "until it succeeds";
			this.logger.atWarn()
				.addKeyValue("node", this.node)
				.log("The lock {} '{}' is unavailable: {}. {}{}", noun(), this.node, problem.reason(), advice(problem),
						effect);
		}
	}

	/** Returns advice for the problems whose reason does not show what to correct. */
	private static String advice(NodeProblem problem) {
		String remedy = problem.remedy();
		if (remedy != null) {
			return remedy + " ";
		}
		boolean isDown = problem.kind().isOutage() && !problem.reason().startsWith(NodeProblem.LISTS_DIFFER);
		return isDown ? "Check that it is running and reachable. " : "";
	}

	void moving() {
		this.logger.atInfo()
			.addKeyValue("node", this.node)
			.log("The address of the lock {} '{}' leads to another server now, so this instance reconnects", noun(),
					this.node);
	}

	/**
	 * Looks for refusals in the answers of a connected node. Within a quorum, no caller
	 * notices them, so the log is the only place that can show them.
	 */
	public void answered(List<Operation> operations, BatchResult result) {
		for (int i = 0; i < operations.size(); i++) {
			Answer answer = result.answer(i);
			if (answer instanceof Answer.Failed failed && isEssential(operations.get(i))) {
				refused(failed.reason());
			}
			else if (this.isRefusing && this.isCalm && provesRepair(operations.get(i), answer)) {
				this.isRefusing = false;
				this.refusals.reset();
				this.logger.atInfo()
					.addKeyValue("node", this.node)
					.log("The lock {} '{}' accepts requests again", noun(), this.node);
			}
		}
	}

	/** The failures of other operations are reported by those who have asked for them. */
	private static boolean isEssential(Operation operation) {
		return operation instanceof Operation.Acquire || operation instanceof Operation.Open
				|| operation instanceof Operation.Renew || operation instanceof Operation.Heartbeat
				|| operation instanceof Operation.QueryStatus;
	}

	/** Other operations prove nothing, because some of them work with full memory. */
	private static boolean provesRepair(Operation operation, Answer answer) {
		return operation instanceof Operation.QueryStatus && answer instanceof Answer.VotingStatus;
	}

	/** Warns that the node has refused a request, although it stays connected. */
	public void refused(String reason) {
		this.isRefusing = true;
		this.hasRefusedAgain = true;
		this.isCalm = false;
		if (!this.isChecking) {
			this.isChecking = true;
			this.thread.schedule(CALM_NANOS, this::checkRepair);
		}
		if (this.refusals.claim(reason)) {
			Supplier<String> outlook = this.withoutIt;
			this.logger.atWarn()
				.addKeyValue("node", this.node)
				.log("The lock {} '{}' is connected, but cannot grant locks: {}. {}", noun(), this.node, reason,
						(outlook != null) ? outlook.get() : "Calls that need a lock fail until that is corrected");
		}
	}

	private void checkRepair() {
		this.isCalm = !this.hasRefusedAgain;
		this.hasRefusedAgain = false;
		this.isChecking = this.isRefusing;
		if (this.isChecking) {
			this.thread.schedule(CALM_NANOS, this::checkRepair);
			this.check.run();
		}
	}

	/**
	 * Returns whether the node has refused a request, and has not proved to be repaired.
	 * Any thread may call this.
	 */
	public boolean isRefusing() {
		return this.isRefusing;
	}

	private String noun() {
		return (this.withoutIt != null) ? "node" : "store";
	}

}
