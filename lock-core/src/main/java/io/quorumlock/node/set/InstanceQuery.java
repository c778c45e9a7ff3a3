package io.quorumlock.node.set;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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

	private final CompletableFuture<List<RegisteredInstance>> result = new CompletableFuture<>();

	/** The latest entry that a node has reported for each member. */
	private final Map<String, RegistryEntry> entries = new HashMap<>();

	private final List<Map<String, RegistryEntry>> answers = new ArrayList<>();

	private final CompletableFuture<Void> end = new CompletableFuture<>();

	private int missing;

	private int pending;

	/**
	 * Creates a query.
	 * @param interval the time between two renewals of an entry
	 */
	InstanceQuery(Duration lifetime, Duration interval) {
		this.lifetime = lifetime;
		this.interval = interval;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	void start(List<NodeSetRegistry> registries, int quorum) {
		this.missing = quorum;
		this.pending = registries.size();
		finishIfDecided();
		registries.forEach((registry) -> registry.members().whenComplete((found, failure) -> answered(found)));
	}

	private void answered(@Nullable Map<String, RegistryEntry> found) {
		this.pending--;
		if (found != null) {
			this.missing--;
			this.answers.add(found);
			found.forEach((id, entry) -> this.entries.merge(id, entry,
					BinaryOperator.maxBy(Comparator.comparing(RegistryEntry::remaining))));
		}
		finishIfDecided();
	}

	private void finishIfDecided() {
		if (this.missing == 0) {
			this.result.complete(instances());
		}
		else if (this.pending < this.missing) {
			this.result.completeExceptionally(new IllegalStateException("Too few nodes have answered"));
		}
		if (this.pending == 0) {
			this.end.complete(null);
		}
	}

	/** Returns the instances as soon as a quorum has answered, or fails if none can. */
	CompletableFuture<List<RegisteredInstance>> result() {
		return this.result;
	}

	/** Returns a stage that completes when each node has answered or failed. */
	CompletionStage<Void> end() {
		return this.end;
	}

	/** Returns the entries of each node that has answered so far. */
	List<Map<String, RegistryEntry>> answers() {
		return this.answers;
	}

	/** Returns the instances in the answers so far. */
	List<RegisteredInstance> instances() {
		return this.entries.entrySet().stream().map(this::read).toList();
	}

	private RegisteredInstance read(Map.Entry<String, RegistryEntry> entry) {
		String id = entry.getKey();
		Duration age = this.lifetime.minus(entry.getValue().remaining());
		return new RegisteredInstance(id.split("/", 2)[0], version(id), age.isNegative() ? Duration.ZERO : age,
				age.compareTo(this.interval.plus(GRACE)) > 0, entry.getValue().nodeSet());
	}

	private static @Nullable String version(String id) {
		Matcher suffix = VERSIONED.matcher(id);
		if (suffix.matches()) {
			return suffix.group(1) + "." + suffix.group(2);
		}
		return RegisteredLockManager.isOlder(id) ? "0.2" : null;
	}

}
