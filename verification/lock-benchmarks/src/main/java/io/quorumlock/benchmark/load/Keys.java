package io.quorumlock.benchmark.load;

import java.util.Locale;

import org.springframework.util.Assert;

/** Which keys a thread uses, unless all threads compete for the same key. */
public enum Keys {

	/** Each call has a key that was never used before, as the id of an order is. */
	NEW,

	/** Each thread takes {@value #PER_THREAD} keys of its own in turn. */
	REUSED;

	/** How many keys a thread reuses. */
	public static final int PER_THREAD = 16;

	/** Returns what the system property {@code keys} selects, by default new keys. */
	public static Keys selected() {
		String value = System.getProperty("keys", "");
		Assert.isTrue(value.matches("|new|reused"), () -> "Expected -Dkeys=new or -Dkeys=reused, but got " + value);
		return value.equals("reused") ? REUSED : NEW;
	}

	/** Returns the number of the key for a thread's call with the given number. */
	public long of(long call) {
		return (this == NEW) ? call : call % PER_THREAD;
	}

	/** Returns the name in headings. */
	public String title() {
		return name().toLowerCase(Locale.ROOT) + " keys";
	}

}
