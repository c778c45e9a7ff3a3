package io.quorumlock.quorum.order;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A request whose order contradicts that of earlier calls.
 *
 * @param now the pair that the request would add
 * @param earlier the pairs that lead from its second lock back to its first lock
 * @param remedy what the user should change
 */
record OrderInversion(ObservedLockPair now, List<ObservedLockPair> earlier, String remedy) {

	private static final int MAX_SHOWN = 10;

	static OrderInversion ofNames(ObservedLockPair now, List<ObservedLockPair> earlier) {
		return new OrderInversion(now, earlier, "Take these locks in the same order everywhere");
	}

	static OrderInversion ofKeys(ObservedLockPair now, ObservedLockPair earlier) {
		return new OrderInversion(now, List.of(earlier),
				"Sort the keys before you lock them. A plain lock can also take both at once, as in "
						+ "key = \"{#from, #to}\"");
	}

	String problem() {
		int omitted = this.earlier.size() - MAX_SHOWN;
		return "Locks are taken in opposite orders, which can deadlock. This call takes " + this.now
				+ ", but earlier calls took "
				+ this.earlier.stream()
					.limit(MAX_SHOWN)
					.map(ObservedLockPair::toString)
					.collect(Collectors.joining(", and "))
				+ ((omitted > 0) ? ", and so on for a ring of " + (this.earlier.size() + 1) + " locks" : "");
	}

}
