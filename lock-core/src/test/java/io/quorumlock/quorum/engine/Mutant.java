package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

import io.quorumlock.node.NodeRules;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.simulation.ElectionFactory;
import io.quorumlock.simulation.Plan;
import io.quorumlock.simulation.SimulatedMailbox;
import io.quorumlock.simulation.SimulatedProcess;

/**
 * The protocol with one of its rules left out, which the simulation must notice.
 */
public class Mutant extends Production {

	private final String name;

	private UnaryOperator<EngineParts> parts = UnaryOperator.identity();

	private IntFunction<NodeRules> rules = super::rules;

	private ClockDrift drift = super.drift();

	private Duration guard = super.guard();

	private RetrySettings retry = super.retry();

	private ElectionFactory elections = super.elections();

	private Function<SimulatedProcess, SimulatedMailbox> mailboxes = SimulatedMailbox::new;

	private UnaryOperator<Plan> plans = UnaryOperator.identity();

	private long likelySeed;

	Mutant(String name) {
		this.name = name;
	}

	/**
	 * All mutants.
	 * @return one for each rule
	 */
	public static List<Mutant> all() {
		return Mutants.ALL;
	}

	Mutant withParts(UnaryOperator<EngineParts> change) {
		this.parts = change;
		return this;
	}

	Mutant withRules(NodeRules ofAllNodes) {
		return withRules((index) -> ofAllNodes);
	}

	Mutant withRules(IntFunction<NodeRules> ofEachNode) {
		this.rules = ofEachNode;
		return this;
	}

	Mutant withDrift(ClockDrift expected) {
		this.drift = expected;
		return this;
	}

	Mutant withGuard(Duration settings) {
		this.guard = settings;
		return this;
	}

	Mutant withRetry(RetrySettings settings) {
		this.retry = settings;
		return this;
	}

	Mutant withElections(ElectionFactory factory) {
		this.elections = factory;
		return this;
	}

	Mutant withMailboxes(Function<SimulatedProcess, SimulatedMailbox> factory) {
		this.mailboxes = factory;
		return this;
	}

	/** Histories in which the rule matters more often than in others. */
	Mutant withPlans(UnaryOperator<Plan> focus) {
		this.plans = focus;
		return this;
	}

	/** Names a history that has caught this mutant, which saves a long search. */
	Mutant caughtBy(long seed) {
		this.likelySeed = seed;
		return this;
	}

	/**
	 * Returns the history to try first.
	 * @return its seed
	 */
	public long likelySeed() {
		return this.likelySeed;
	}

	/**
	 * Which rule is left out.
	 * @return a few words
	 */
	public String name() {
		return this.name;
	}

	@Override
	public Plan plan(long seed) {
		return this.plans.apply(super.plan(seed));
	}

	@Override
	public NodeRules rules(int index) {
		return this.rules.apply(index);
	}

	@Override
	public ElectionFactory elections() {
		return this.elections;
	}

	@Override
	public SimulatedMailbox mailbox(SimulatedProcess process) {
		return this.mailboxes.apply(process);
	}

	@Override
	public ClockDrift drift() {
		return this.drift;
	}

	@Override
	public RetrySettings retry() {
		return this.retry;
	}

	@Override
	public Duration guard() {
		return this.guard;
	}

	@Override
	EngineParts parts() {
		return this.parts.apply(super.parts());
	}

	@Override
	public String toString() {
		return this.name;
	}

}
