package io.quorumlock.jdbc.store;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;

/**
 * The names that a caller who does not wait has lately found taken, such as the lock of a
 * job that all instances try to run. Reading such a row together with the next acquire
 * saves a round trip. For all other names, that read would only delay the grant.
 */
final class ContendedNames {

	/** After this many grants in a row, a name is expected to be free again. */
	private static final int GRANTS = 8;

	private static final int MAX_NAMES = 1000;

	private final Map<String, Integer> grantsLeft = new HashMap<>();

	void note(Operation operation, Answer answer) {
		if (operation instanceof Operation.Acquire acquire && !acquire.enqueue() && answer instanceof Answer.Taken) {
			if (this.grantsLeft.size() == MAX_NAMES) {
				this.grantsLeft.clear();
			}
			this.grantsLeft.put(acquire.name(), GRANTS);
		}
	}

	/**
	 * Returns whether all operations ask for such names, and if so, counts the attempt.
	 */
	boolean expects(List<Operation> operations) {
		for (Operation operation : operations) {
			if (!(operation instanceof Operation.Acquire acquire) || acquire.enqueue()
					|| !this.grantsLeft.containsKey(acquire.name())) {
				return false;
			}
		}
		operations.forEach(
				(each) -> this.grantsLeft.computeIfPresent(each.name(), (name, left) -> (left > 1) ? left - 1 : null));
		return true;
	}

}
