package io.quorumlock.verification.soak;

/** What can happen to one server. */
enum Fault {

	/** The server is killed, and later restarted with its data. */
	KILLED,

	/** The process of the server stands still. */
	FROZEN,

	/** No instance reaches the server. */
	CUT_OFF,

	/** Only some instances reach the server. */
	PARTLY_CUT_OFF,

	/** The running server gets a {@code FLUSHALL}. */
	FLUSHED,

	/** The server is killed, and later restarted without data. */
	RESTARTED_EMPTY,

	/** The server is killed, and later restarted from an old dump. */
	RESTORED

}
