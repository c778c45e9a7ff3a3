package io.quorumlock.jdbc.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.node.Operation;

/**
 * The values that one lease saves with a name in one step.
 *
 * @param savedValues the latest save of each key
 */
public record ValueSaves(String name, long lease, List<Operation.SaveValue> savedValues) {

	/** Combines a step that consists of saves. */
	static ValueSaves of(List<Operation> step) {
		Map<String, Operation.SaveValue> latest = new LinkedHashMap<>();
		for (Operation operation : step) {
			Operation.SaveValue save = (Operation.SaveValue) operation;
			latest.merge(save.key(), save,
					(former, next) -> (next.value().compareTo(former.value()) > 0) ? next : former);
		}
		Operation.SaveValue first = (Operation.SaveValue) step.get(0);
		return new ValueSaves(first.name(), first.lease(), List.copyOf(latest.values()));
	}

}
