package io.quorumlock.redis.client;

import java.time.Duration;
import java.util.Arrays;

import io.quorumlock.redis.script.LeaseScript;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A clock for the script that stands still until a test advances it. The script reads the
 * time in one line, and {@link #SOURCE} differs from the shipped script in that line
 * only: it takes the time from an additional last argument.
 */
public final class ScriptClock {

	/** The script that reads this clock. */
	public static final String SOURCE = readBy(LeaseScript.SOURCE);

	/** A day in 2027, so that times and tokens have as many digits as real ones. */
	private long micros = 1_800_000_000_000_000L;

	/** Returns a version of the script that reads this clock. */
	public static String readBy(String script) {
		return replaceOnce(script, "local read = redis.call('TIME')", "local read = { 0, table.remove(ARGV) }");
	}

	/** Returns a script with one passage replaced, which must occur exactly once. */
	public static String replaceOnce(String script, String passage, String replacement) {
		assertThat(script).containsOnlyOnce(passage);
		return script.replace(passage, replacement);
	}

	/** Returns the time in microseconds since 1970. */
	public long micros() {
		return this.micros;
	}

	/** Lets time pass. */
	public void advance(Duration duration) {
		this.micros += duration.toNanos() / 1000;
	}

	/** Returns the arguments of a batch, followed by the time. */
	public String[] stamp(String[] arguments) {
		String[] stamped = Arrays.copyOf(arguments, arguments.length + 1);
		stamped[arguments.length] = Long.toString(this.micros);
		return stamped;
	}

}
