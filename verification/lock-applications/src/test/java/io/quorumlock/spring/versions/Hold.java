package io.quorumlock.spring.versions;

import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A time during which an instance surely held a lock or a role. Instants are those of the
 * machine's monotonic clock, the same for all processes.
 *
 * @param name what it held
 * @param instance the instance
 * @param token the fencing token, or the number of the term
 * @param from when it had it already
 * @param until when it still had it
 */
record Hold(String name, String instance, long token, long from, long until) {

	private static final String PREFIX = "hold ";

	static boolean isReport(String line) {
		return line.startsWith(PREFIX);
	}

	static Hold parse(String report) {
		String[] words = report.substring(PREFIX.length()).split(" ");
		return new Hold(words[0], words[1], Long.parseLong(words[2]), Long.parseLong(words[3]),
				Long.parseLong(words[4]));
	}

	String report() {
		return PREFIX + String.join(" ", this.name, this.instance, "" + this.token, "" + this.from, "" + this.until);
	}

	/**
	 * Looks for holders at the same time, and for tokens that do not rise.
	 * @param holds times for the same name
	 * @return each hold that is wrong after the one before
	 */
	static List<String> faults(List<Hold> holds) {
		List<Hold> sorted = holds.stream().sorted(Comparator.comparingLong(Hold::from)).toList();
		return IntStream.range(1, sorted.size())
			.filter((i) -> !sorted.get(i).mayFollow(sorted.get(i - 1)))
			.mapToObj((i) -> sorted.get(i) + " after " + sorted.get(i - 1))
			.toList();
	}

	private boolean mayFollow(Hold former) {
		return this.from >= former.until && this.token > former.token;
	}

}
