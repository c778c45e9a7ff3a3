package io.quorumlock.jdbc.fence;

import java.util.ArrayList;
import java.util.List;

/**
 * What a statement of the {@link Fence} needs if its table has not been looked up.
 *
 * @param before the SQL to send ahead of the statement
 * @param condition a further condition, without which the statement lets nobody enter
 * @param values the parameters of the condition
 */
record FenceGuard(String before, String condition, List<Object> values) {

	static final FenceGuard NONE = new FenceGuard("", "", List.of());

	/** Returns the parameters of a statement, followed by those of the condition. */
	List<Object> after(Object... first) {
		List<Object> all = new ArrayList<>(List.of(first));
		all.addAll(this.values);
		return all;
	}

}
