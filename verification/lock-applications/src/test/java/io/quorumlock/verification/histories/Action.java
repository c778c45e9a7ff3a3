package io.quorumlock.verification.histories;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** What a step of a history does. A fault lasts until the next {@link #HEAL}. */
enum Action {

	/** Starts an instance in a seat. The next other step waits until it has connected. */
	START,

	/** Shuts an instance down in order. */
	STOP,

	KILL,

	/** Waits for a number of milliseconds. */
	WAIT,

	/** Waits until the common lock was granted so often since the measurement began. */
	GRANTS,

	/** Waits until every instance is served, and starts the measurement afresh. */
	MEASURE,

	/** Starts the measurement afresh at once. */
	COUNT,

	/** Ends all faults. */
	HEAL,

	/** Suspends the process of an instance. */
	PAUSE,

	/** Holds back all traffic of an instance. */
	CUT_OFF,

	REFUSE, RESET, DELAY, DROP_REQUESTS, DROP_REPLIES, HALF_OPEN,

	/** Suspends the process of a server. */
	FREEZE,

	/** Cuts a server off from the other members of its cluster. */
	ISOLATE,

	DROP_CONNECTIONS, FLUSH_SCRIPTS,

	/** Kills a server, which comes back with its data. */
	CRASH,

	CRASH_ALL,

	/** Kills a server, which comes back empty. */
	LOSE_DATA,

	/** Kills a server, which comes back without its latest writes. */
	LOSE_TAIL,

	FLUSH,

	/** Replaces the primary server. */
	FAILOVER;

	static final Set<Action> NETWORK_FAULTS = Collections.unmodifiableSet(EnumSet.range(CUT_OFF, HALF_OPEN));

	boolean disturbsInstance() {
		return this == PAUSE || NETWORK_FAULTS.contains(this);
	}

	/** Returns whether a server is down until the next {@link #HEAL}. */
	boolean stopsServer() {
		return EnumSet.range(CRASH, LOSE_TAIL).contains(this);
	}

	boolean mayLoseData() {
		return EnumSet.range(CRASH, FAILOVER).contains(this);
	}

}
