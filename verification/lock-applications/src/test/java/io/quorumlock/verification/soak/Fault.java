package io.quorumlock.verification.soak;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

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
	RESTORED;

	/**
	 * Returns each fault once, in a random order. In half of the rounds, each loss of
	 * data follows an outage in which a server has only missed some saves, because the
	 * fewest servers then have these saves.
	 */
	static List<Fault> round(Random random) {
		if (random.nextBoolean()) {
			return shuffled(random, values());
		}
		List<Fault> outages = shuffled(random, FROZEN, CUT_OFF, PARTLY_CUT_OFF);
		List<Fault> round = new ArrayList<>();
		for (Fault loss : shuffled(random, FLUSHED, RESTARTED_EMPTY, RESTORED)) {
			round.addAll(List.of(outages.remove(0), loss));
		}
		round.add(KILLED);
		return round;
	}

	private static List<Fault> shuffled(Random random, Fault... faults) {
		List<Fault> shuffled = new ArrayList<>(List.of(faults));
		Collections.shuffle(shuffled, random);
		return shuffled;
	}

}
