package io.quorumlock.simulation;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

import io.quorumlock.election.campaign.ElectionAccess;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.NodeRules;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import org.jspecify.annotations.Nullable;

/**
 * The classes that a history runs: those of production, or a variant with one rule left
 * out.
 */
public interface Variant {

	/**
	 * Plans a history.
	 * @param seed the seed
	 * @return the plan
	 */
	default Plan plan(long seed) {
		return Plan.of(seed);
	}

	/**
	 * The rules by which a node votes.
	 * @param index which of the nodes
	 * @return the rules
	 */
	default NodeRules rules(int index) {
		return new NodeRules();
	}

	/**
	 * Makes a node.
	 * @param index which of the nodes
	 * @param clock its clocks
	 * @return the node
	 */
	default SimulatedNode node(int index, SimulatedClock clock) {
		return new SimulatedNode(clock, rules(index));
	}

	/**
	 * How long a lock may be free while a caller waits for it.
	 * @param plan the plan of the history
	 * @return the bound, {@code null} if messages or nodes may fail
	 */
	default @Nullable Duration longestNeglect(Plan plan) {
		return plan.longestNeglect();
	}

	/**
	 * Makes an engine.
	 * @param nodes the connections to the nodes
	 * @param settings the settings of the engine
	 * @param process the process it runs in
	 * @return the engine
	 */
	LockEngine engine(List<? extends LeaseNode> nodes, QuorumSettings settings, SimulatedProcess process);

	/**
	 * The factory of elections.
	 * @return the factory
	 */
	default ElectionFactory elections() {
		return ElectionAccess::election;
	}

	/**
	 * Makes the thread on which the events of a role are delivered.
	 * @param process the process it is in
	 * @return the thread
	 */
	default SimulatedMailbox mailbox(SimulatedProcess process) {
		return new SimulatedMailbox(process);
	}

	/**
	 * How long a node that may have forgotten what it granted does not vote.
	 * @return the restart guard
	 */
	default Duration guard() {
		return Plan.LEASE;
	}

	/**
	 * How long to pause between attempts.
	 * @return the pauses
	 */
	default RetrySettings retry() {
		return RetrySettings.DEFAULTS;
	}

	/**
	 * By how much clocks are expected to run apart.
	 * @return the drift
	 */
	default ClockDrift drift() {
		return new ClockDrift(0.01, Duration.ofMillis(2));
	}

	/** Decides whether the next instance of a history takes part in the roll call. */
	default Participation participation(Plan plan, SplittableRandom random) {
		return Participation.SWITCHED_OFF;
	}

	/** Runs the history of a plan. */
	default History.Result run(Plan plan, Trace trace) {
		return new History(plan, this, trace).run();
	}

	/** Returns how the instances of a history use a read-write lock. */
	default ReadWriteLoad readWriteLoad(Plan plan) {
		return ReadWriteLoad.NONE;
	}

	/** How many permits callers ask for if a lock has so many. */
	default int permits(int agreed) {
		return agreed;
	}

}
