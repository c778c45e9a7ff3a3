package io.quorumlock.quorum.command;

import java.util.Locale;

/** The kinds of commands. An instance accepts each kind separately. */
public enum CommandKind {

	/** Tells a leader to step down, or to transfer its role. */
	END,

	/** Takes a lock away from its holder. */
	FORCE,

	/** Tells a leader to run one of its jobs. */
	RUN;

	/** Returns the word that stands for this kind in the store. */
	String word() {
		return name().toLowerCase(Locale.ROOT);
	}

}
