package io.quorumlock.quorum.rollcall;

import java.time.Duration;

/** The rules of production, with a short time that suits leases of three seconds. */
public class QuickRules extends RollCallRules {

	@Override
	protected Duration shortTime() {
		return Duration.ofMillis(300);
	}

	/** The more often older instances meet a flag, the more the simulation sees. */
	@Override
	boolean givesUpFlagging() {
		return false;
	}

}
