package io.quorumlock.quorum.link;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Collects one result from each node, and reports the results once. It reports when all
 * results have arrived, or earlier if the results so far are enough. Only the engine
 * thread uses this class.
 */
public final class NodeResultCollector<T> {

	private final List<@Nullable T> results;

	private final Predicate<List<@Nullable T>> enough;

	private final Consumer<List<@Nullable T>> done;

	private int missing;

	private boolean reported;

	/**
	 * Creates a collector that waits for all nodes, and reports in the order of the
	 * nodes.
	 */
	public NodeResultCollector(int nodes, Consumer<List<@Nullable T>> done) {
		this(nodes, (results) -> false, done);
	}

	/**
	 * Creates a collector that ends as soon as {@code enough} accepts the results. A
	 * missing result is {@code null}.
	 */
	@SuppressWarnings("unchecked")
	public NodeResultCollector(int nodes, Predicate<List<@Nullable T>> enough, Consumer<List<@Nullable T>> done) {
		this.results = Arrays.asList((T[]) new Object[nodes]);
		this.missing = nodes;
		this.enough = enough;
		this.done = done;
	}

	/** Adds the result of a node. Only the first result of each node counts. */
	public void add(int node, T result) {
		if (this.reported || this.results.get(node) != null) {
			return;
		}
		this.results.set(node, result);
		this.missing--;
		if (this.missing == 0 || this.enough.test(this.results)) {
			this.reported = true;
			this.done.accept(this.results);
		}
	}

}
