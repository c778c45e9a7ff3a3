package io.quorumlock.simulation;

/** What a connection to a node knows about the roll call. */
public enum Participation {

	/** It takes part in the roll call. */
	TAKES_PART,

	/** It is of the present version, but the roll call is switched off. */
	SWITCHED_OFF,

	/**
	 * It is of version 0.4, which sets and accepts only its own flag. The instance never
	 * ends a quarantine early; see {@link LegacyRollCallInstance} for that.
	 */
	VERSION_0_4,

	/** It is of version 0.3 or older, which also writes no metadata. */
	OLDER_VERSION

}
