package io.quorumlock.verification.histories;

/**
 * Something that an instance has seen, or that was done to it. Times are nanoseconds of
 * the monotonic clock, which all processes of a machine share.
 *
 * @param time when it happened
 * @param instance the name of the instance, which no later process uses again
 * @param kind what happened
 * @param lock the name of the lock or role
 * @param token the fencing token, or zero
 * @param detail a number whose meaning depends on the kind
 */
record Event(long time, String instance, Kind kind, String lock, long token, long detail) {

	/** The lock with which all instances take turns. */
	static final String HOT = "hot";

	/** The lock that is held for long, while all other instances wait for it. */
	static final String LONG = "long";

	/** The role for which all instances campaign. */
	static final String ROLE = "leader";

	/** With the name of an instance appended, a lock that no other instance wants. */
	static final String OWN_LOCK = "lock-of-";

	/** With the name of an instance appended, a role that no other instance wants. */
	static final String OWN_ROLE = "role-of-";

	/** The write side of a read-write lock, which only the present version uses. */
	static final String WRITING = "writing";

	/** With the number of a thread appended, the read side of that lock. */
	static final String READING = "reading-";

	/** A lock that is plain in the released versions and exclusive in the present one. */
	static final String CONVERTED = "converted";

	/** The end of a line, by which one that was cut short is recognized. */
	static final String END = " .";

	static Event parse(String line) {
		String[] words = line.split(" ", -1);
		return new Event(Long.parseLong(words[0]), words[1], Kind.valueOf(words[2]), words[3], Long.parseLong(words[4]),
				Long.parseLong(words[5]));
	}

	String toLine() {
		return this.time + " " + this.instance + " " + this.kind + " " + this.lock + " " + this.token + " "
				+ this.detail + END;
	}

	boolean is(Kind kind, String lock) {
		return this.kind == kind && this.lock.equals(lock);
	}

	boolean isOfReader() {
		return this.lock.startsWith(READING);
	}

	/** Returns whether the lock has no equal in the released versions. */
	boolean isOfReadWriteLock() {
		return isOfReader() || this.lock.equals(WRITING) || this.lock.equals(CONVERTED);
	}

	enum Kind {

		/** The instance has connected. */
		STARTED,

		/** The instance is about to be paused, or its network is about to fail. */
		DISTURBED,

		/** The instance is about to be killed or stopped. */
		ENDED,

		/** A call has returned a lease. The detail is the time at which it began. */
		GRANTED,

		/**
		 * The lease was still valid after this time. The detail is what remained of it.
		 */
		HELD,

		/** The lease or role ended before its holder gave it up. */
		LOST,

		/** A job has run. The detail is its scheduled time, in seconds since 1970. */
		RAN,

		/** A call has thrown an exception. */
		FAILED

	}

}
