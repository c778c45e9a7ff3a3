package io.quorumlock.spring.autoconfigure.node;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

import io.quorumlock.node.NodeProblem;

/** Thrown when too few nodes are usable at the start of the application. */
class UnusableNodesException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	final String summary;

	final transient Map<String, NodeProblem> problems;

	UnusableNodesException(int nodes, int needed, Map<String, NodeProblem> problems) {
		super(message(nodes, needed, problems));
		this.summary = summary(nodes, needed, problems);
		this.problems = new LinkedHashMap<>(problems);
	}

	static String message(int nodes, int needed, Map<String, NodeProblem> problems) {
		String reasons = problems.entrySet()
			.stream()
			.map((entry) -> entry.getKey() + " (" + entry.getValue().reason() + ")")
			.collect(Collectors.joining(", "));
		return summary(nodes, needed, problems) + ". Unusable: " + reasons;
	}

	private static String summary(int nodes, int needed, Map<String, NodeProblem> problems) {
		int usable = nodes - problems.size();
		return "Locks need " + needed + " of " + nodes + " nodes, but only " + usable
				+ ((usable == 1) ? " is usable" : " are usable");
	}

}
