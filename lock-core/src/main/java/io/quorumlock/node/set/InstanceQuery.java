package io.quorumlock.node.set;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * Lists the instances from the entries that they keep for the {@link NodeSetGuard}. It
 * writes nothing. An instance that can acquire locks is registered on a quorum of the
 * nodes, so the answers of any quorum are enough. Engine thread only.
 * <p>
 * An entry says when it expires, but not when it was written. Its age is therefore
 * computed from the lifetime of the reader's own entry. That is exact unless the two
 * instances have different lease times that are long enough to raise that lifetime.
 */
final class InstanceQuery {

	/** How late a renewal may be before its instance counts as silent. */
	private static final Duration GRACE = Duration.ofSeconds(10);

	/**
	 * The id of a {@link RegisteredLockManager}. Its suffix is the major and the minor
	 * version.
	 */
	private static final Pattern VERSIONED = Pattern.compile(".*/[0-9a-f]{32}(\\d)(\\d)");

	private final Duration lifetime;

	private final Duration interval;

	private final CompletableFuture<List<RegisteredInstance>> result;

	/** The longest remaining time that a node has reported for each member. */
	private final Map<String, Duration> entries = new HashMap<>();

	private int missing;

	private int pending;

	/**
	 * Creates a query.
	 * @param interval the time between two renewals of an entry
	 * @param result receives the instances, or fails if fewer nodes than a quorum answer
	 */
	InstanceQuery(Duration lifetime, Duration interval, CompletableFuture<List<RegisteredInstance>> result) {
		this.lifetime = lifetime;
		this.interval = interval;
		this.result = result;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	void start(List<NodeSetRegistry> registries, int quorum) {
		this.missing = quorum;
		this.pending = registries.size();
		finishIfDecided();
		registries.forEach((registry) -> registry.members().whenComplete((found, failure) -> answered(found)));
	}

	private void answered(@Nullable Map<String, Duration> found) {
		this.pending--;
		if (found != null) {
			this.missing--;
			found.forEach((id, left) -> this.entries.merge(id, left, BinaryOperator.maxBy(Comparator.naturalOrder())));
		}
		finishIfDecided();
	}

	private void finishIfDecided() {
		if (this.missing == 0) {
			this.result.complete(this.entries.entrySet().stream().map(this::read).toList());
		}
		else if (this.pending < this.missing) {
			this.result.completeExceptionally(new IllegalStateException("Too few nodes have answered"));
		}
	}

	private RegisteredInstance read(Map.Entry<String, Duration> entry) {
		String id = entry.getKey();
		Duration age = this.lifetime.minus(entry.getValue());
		return new RegisteredInstance(id.split("/", 2)[0], version(id), age.isNegative() ? Duration.ZERO : age,
				age.compareTo(this.interval.plus(GRACE)) > 0);
	}

	private static @Nullable String version(String id) {
		Matcher suffix = VERSIONED.matcher(id);
		if (suffix.matches()) {
			return suffix.group(1) + "." + suffix.group(2);
		}
		return RegisteredLockManager.isOlder(id) ? "0.2" : null;
	}

}
