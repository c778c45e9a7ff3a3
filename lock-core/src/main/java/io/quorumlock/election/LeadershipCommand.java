package io.quorumlock.election;

import java.time.Duration;

import io.quorumlock.LeaseRequest;
import org.jspecify.annotations.Nullable;

/**
 * A command that changes who leads a role, or whether this instance campaigns for it.
 * Pass it to {@link Leadership#command}.
 * <p>
 * In a request to the {@code leadership} endpoint, the actions {@code stepDown} and
 * {@code transfer} take the components of their records as further fields. If you set
 * {@code expectedTerm} to the term of the current leader, a command that arrives late
 * cannot affect the next leader.
 */
public sealed interface LeadershipCommand {

	/**
	 * Tells the leader to finish its work in progress and then give up the role.
	 *
	 * @param expectedTerm the term to end, or {@code null} for the current term. The
	 * command is refused if another term has begun
	 * @param cooldown how long the former leader waits before it campaigns again, or
	 * {@code null} for the configured time
	 * @param drainTimeout how long to wait for the work in progress, or {@code null} for
	 * the configured time
	 */
	record StepDown(@Nullable Long expectedTerm, @Nullable Duration cooldown,
			@Nullable Duration drainTimeout) implements LeadershipCommand {

		/**
		 * Creates the command.
		 * @throws IllegalArgumentException if a duration is negative or longer than 365
		 * days
		 */
		public StepDown {
			requireBounded("cooldown", cooldown);
			requireBounded("drainTimeout", drainTimeout);
		}

		/**
		 * Returns a command that ends the current term, with the configured cooldown and
		 * drain timeout.
		 * @return the command
		 */
		public static StepDown now() {
			return new StepDown(null, null, null);
		}

	}

	/**
	 * Tells the leader to finish its work in progress and then hand the role to a given
	 * candidate. No other instance can take the role during the hand-over.
	 *
	 * @param to the id of the instance that should lead next
	 * @param expectedTerm the term to end, or {@code null} for the current term. The
	 * command is refused if another term has begun
	 * @param drainTimeout how long to wait for the work in progress, or {@code null} for
	 * the configured time
	 */
	record Transfer(String to, @Nullable Long expectedTerm,
			@Nullable Duration drainTimeout) implements LeadershipCommand {

		/**
		 * Creates the command.
		 * @throws IllegalArgumentException if the drain timeout is negative or longer
		 * than 365 days
		 */
		public Transfer {
			requireBounded("drainTimeout", drainTimeout);
		}

		/**
		 * Returns a command that hands the role to the given instance, with the
		 * configured drain timeout.
		 * @param to the id of the instance that should lead next
		 * @return the command
		 */
		public static Transfer to(String to) {
			return new Transfer(to, null, null);
		}

	}

	/**
	 * Tells this instance to stop campaigning until it receives a {@link Resume} command.
	 * If the instance is the leader, it steps down.
	 *
	 * @param reason the reason for the pause. Each reason has to be resumed separately
	 */
	record Pause(PauseReason reason) implements LeadershipCommand {

	}

	/**
	 * Tells this instance to campaign again, unless it is still paused for another
	 * reason. With {@link PauseReason#OPERATOR}, the command also ends a cooldown.
	 *
	 * @param reason the reason that was given for the pause
	 */
	record Resume(PauseReason reason) implements LeadershipCommand {

	}

	/**
	 * Checks that a duration in a command is in range. This method is internal and may
	 * change in any version.
	 * @param name the name of the duration, for the message of the exception
	 * @param duration the duration, or {@code null} for the configured time
	 * @return the same duration
	 * @throws IllegalArgumentException if the duration is negative or longer than 365
	 * days
	 * @hidden
	 */
	static @Nullable Duration requireBounded(String name, @Nullable Duration duration) {
		if (duration != null && (duration.isNegative() || duration.compareTo(LeaseRequest.MAX_DURATION) > 0)) {
			throw new IllegalArgumentException("'" + name + "' must be from zero to 365 days, but was " + duration);
		}
		return duration;
	}

}
