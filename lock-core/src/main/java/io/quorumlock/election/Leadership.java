package io.quorumlock.election;

import java.util.Optional;
import java.util.concurrent.CompletionStage;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;

/**
 * This instance's view of one role: whether it leads, who else leads, and commands to
 * change the leader. Implementations are thread-safe, and no method blocks.
 */
public interface Leadership {

	/**
	 * Returns the name of the role.
	 * @return the role
	 */
	String role();

	/**
	 * Returns whether this instance is the leader. The method compares the local clock
	 * with the deadline of the role's lease. It takes no lock and allocates no memory, so
	 * you can call it as often as you need.
	 * <p>
	 * The answer can change at any moment. Use {@link #enter()} for work that a planned
	 * hand-over should wait for.
	 * @return {@code true} while no other instance can lead, under the conditions in
	 * "Guarantees and limits" in the reference documentation
	 */
	boolean isLeader();

	/**
	 * Returns the term that this instance leads, as a fencing token. Send it with each
	 * write, so that the resource can refuse the writes of a former leader.
	 * @return the term, or empty if this instance is not the leader
	 */
	Optional<FencingToken> term();

	/**
	 * Starts a piece of work as the leader, and returns a <em>work lease</em> for it.
	 * Close the work lease when the work is done.
	 * <p>
	 * A planned hand-over waits until all work leases are closed, so that the work of two
	 * leaders does not overlap. A work lease is lost if this instance loses the role, or
	 * if the work outlasts the drain timeout of a hand-over.
	 * <p>
	 * The work lease does not fence transactions by itself. In a Spring application, run
	 * the work with {@code LockTemplate.runUnder}.
	 * @return a work lease whose fencing token is the current term, or empty if this
	 * instance is not the leader
	 */
	Optional<Lease> enter();

	/**
	 * Returns the last known leader, without contacting the store. If this instance does
	 * not campaign for the role, the first call starts to track the role's leader in the
	 * background, and may return an empty result.
	 * @return the leader, or empty if none is known
	 */
	Optional<Leader> leader();

	/**
	 * Returns the state of the role, as this instance knows it.
	 * @return a snapshot of the state
	 */
	RoleStatus status();

	/**
	 * Carries out a command. {@link LeadershipCommand.StepDown} and
	 * {@link LeadershipCommand.Transfer} are forwarded to the leader if that is another
	 * instance. {@link LeadershipCommand.Pause} and {@link LeadershipCommand.Resume}
	 * always apply to this instance.
	 * @param command the command
	 * @return a stage that completes with the result, without waiting until the leader
	 * has finished its work. It never completes exceptionally
	 */
	CompletionStage<CommandResult> command(LeadershipCommand command);

}
