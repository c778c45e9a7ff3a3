package io.quorumlock.verification.soak;

/**
 * Something that an instance has seen, and printed as one line.
 *
 * @param time the time on the monotonic clock, which all processes of a machine share
 * @param lock the name of the lock or the role, with its key
 * @param token the fencing token or the term, or 0 if the call has none
 * @param value a number whose meaning depends on the kind
 * @param note the exception, if there was one
 */
record Observation(long time, String instance, Kind kind, String lock, long token, long value, String note) {

	/** The beginning of a line, which tells it from the replies and the log. */
	static final String PREFIX = "seen ";

	/** The value of a read that has found nothing. It is below every saved value. */
	static final long NOTHING = Long.MIN_VALUE;

	/** The name of the role. */
	static final String ROLE = "leader";

	static Observation parse(String line) {
		String[] words = line.substring(PREFIX.length()).split(" ", 7);
		return new Observation(Long.parseLong(words[0]), words[1], Kind.valueOf(words[2]), words[3],
				Long.parseLong(words[4]), Long.parseLong(words[5]), words[6]);
	}

	String toLine() {
		return PREFIX + this.time + " " + this.instance + " " + this.kind + " " + this.lock + " " + this.token + " "
				+ this.value + " " + this.note.replaceAll("\\R", " ");
	}

	enum Kind {

		/** A call has got its lock. The value is the time at which it asked. */
		GRANTED,

		/** The lease says that it is held. */
		HELD,

		/** The lease says that it is lost. */
		LOST,

		/** A call has given its lock back. */
		RELEASED,

		/**
		 * A call without a wait time was told that the lock is taken. The value is the
		 * time at which it asked.
		 */
		REFUSED,

		/** The holder has read the value from its checkpoint. */
		READ,

		/** The store has confirmed that the checkpoint has the value. */
		SAVED,

		/** The job has run. The value is the scheduled time in seconds. */
		RAN,

		CALL_FAILED, READ_FAILED, SAVE_FAILED,

		/** Nothing has happened, but the instance has printed all that came before. */
		ALIVE

	}

}
