package io.quorumlock.jdbc.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.node.Operation;

/**
 * The texts that one lease saves with a name in one step.
 *
 * @param texts the latest save of each key
 */
public record Saves(String name, long lease, List<Operation.SaveText> texts) {

	/** Combines a step that consists of saves. */
	static Saves of(List<Operation> step) {
		Map<String, Operation.SaveText> latest = new LinkedHashMap<>();
		for (Operation operation : step) {
			Operation.SaveText save = (Operation.SaveText) operation;
			latest.merge(save.key(), save,
					(former, next) -> (next.text().compareTo(former.text()) > 0) ? next : former);
		}
		Operation.SaveText first = (Operation.SaveText) step.get(0);
		return new Saves(first.name(), first.lease(), List.copyOf(latest.values()));
	}

}
