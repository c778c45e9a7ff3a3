package io.quorumlock.spring.actuate;

import java.time.Duration;
import java.util.Arrays;

import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.PauseReason;
import org.jspecify.annotations.Nullable;

/** The commands that an operator can give for a role. */
enum RoleAction {

	STEP_DOWN("stepDown") {

		@Override
		LeadershipCommand command(Arguments arguments) {
			return new LeadershipCommand.StepDown(arguments.expectedTerm(), arguments.cooldown(),
					arguments.drainTimeout());
		}

	},

	TRANSFER("transfer") {

		@Override
		LeadershipCommand command(Arguments arguments) {
			String to = arguments.to();
			if (to == null || to.isBlank()) {
				throw new IllegalArgumentException("transfer needs 'to', the id of the instance that is to lead");
			}
			return new LeadershipCommand.Transfer(to, arguments.expectedTerm(), arguments.drainTimeout());
		}

	},

	PAUSE("pause") {

		@Override
		LeadershipCommand command(Arguments arguments) {
			return new LeadershipCommand.Pause(PauseReason.OPERATOR);
		}

	},

	RESUME("resume") {

		@Override
		LeadershipCommand command(Arguments arguments) {
			return new LeadershipCommand.Resume(PauseReason.OPERATOR);
		}

	};

	private final String name;

	RoleAction(String name) {
		this.name = name;
	}

	/** Finds an action by its name. */
	static RoleAction of(@Nullable String name) {
		for (RoleAction action : values()) {
			if (action.name.equals(name)) {
				return action;
			}
		}
		throw new IllegalArgumentException(
				"'action' must be one of " + Arrays.stream(values()).map((action) -> action.name).toList());
	}

	abstract LeadershipCommand command(Arguments arguments);

	/**
	 * The arguments of an action.
	 *
	 * @param to the id of the next leader
	 * @param expectedTerm the term to end, {@code null} for the current one
	 * @param cooldown how long the former leader does not campaign
	 * @param drainTimeout how long to wait for the leader's work
	 */
	record Arguments(@Nullable String to, @Nullable Long expectedTerm, @Nullable Duration cooldown,
			@Nullable Duration drainTimeout) {

	}

}
